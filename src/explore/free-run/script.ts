import type { Request } from '../../programs/ports.js';
import type { BranchSpec, Scenario, Step } from '../../scenario/scenario.js';

/** An actor's step in a free run. */
export interface ScriptedStep {
  /** The index of the step in its branch. */
  readonly index: number;
  /** The step without its faults, expectations and narration. */
  readonly step: Step;
}

/** A branch's steps, without any order between participants. */
export interface Script {
  /** The steps of each actor, in order. */
  readonly steps: ReadonlyMap<string, readonly ScriptedStep[]>;
  /** The client requests to each process, in order. */
  readonly requests: ReadonlyMap<string, readonly Request[]>;
  /** Steps that belong to no participant, such as advancing time. A free run does not take them. */
  readonly omitted: readonly Step[];
}

const lifeCycleSteps = ['crash', 'restart', 'freeze', 'thaw', 'kill-session'] as const;
/** Not reported as omitted: they change nothing, or they control a process, which the search does itself. */
const redundantSteps = ['check', 'say', 'run', ...lifeCycleSteps] as const;

/** Groups a branch's steps by participant. */
export function scriptOf({ actors }: Scenario, { steps }: BranchSpec): Script {
  const scripts = new Map<string, ScriptedStep[]>(actors.map(({ name }) => [name, []]));
  const requests = new Map<string, Request[]>();
  const omitted: Step[] = [];
  for (const [index, step] of steps.entries()) {
    const script = 'actor' in step ? scripts.get(step.actor) : undefined;
    if (script) script.push({ index, step: { ...step, faults: [], expect: null, ask: null, say: null } });
    else if (step.action === 'run' && step.request) {
      requests.set(step.actor, [...(requests.get(step.actor) ?? []), step.request]);
    } else if (!redundantSteps.some((action) => action === step.action)) omitted.push(step);
  }
  return { steps: scripts, requests, omitted };
}
