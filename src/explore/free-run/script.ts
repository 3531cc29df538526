import { expectsErrors } from '../../engine/expectations/step-expectations.js';
import type { Request } from '../../programs/ports.js';
import type { BranchSpec, Scenario, Step } from '../../scenario/scenario.js';

/** An actor's step in a free run. */
export interface ScriptedStep {
  /** The index of the step in its branch. */
  readonly index: number;
  /** The step without its faults, expectations and narration. */
  readonly step: Step;
  /** Whether the author lets the step fail, so that the next steps say what the actor does then. */
  readonly expectsError: boolean;
}

/** An `advance` step. */
export interface Advance {
  /** The index of the step in its branch. */
  readonly index: number;
  readonly milliseconds: number;
}

/** A branch's steps, without any order between participants. */
export interface Script {
  /** The steps of each actor, in order. */
  readonly steps: ReadonlyMap<string, readonly ScriptedStep[]>;
  /** The client requests to each process, in order. */
  readonly requests: ReadonlyMap<string, readonly Request[]>;
  readonly advances: readonly Advance[];
  /** Steps that belong to no participant, such as `broker`. A free run does not take them. */
  readonly omitted: readonly Step[];
}

const lifeCycleSteps = ['crash', 'restart', 'freeze', 'thaw', 'kill-session'] as const;
/** Not reported as omitted: they change nothing, or they control a process, which the search does itself. */
const redundantSteps = ['check', 'say', 'run', ...lifeCycleSteps] as const;

/** Groups a branch's steps by participant. */
export function scriptOf({ actors }: Scenario, { steps }: BranchSpec): Script {
  const scripts = new Map<string, ScriptedStep[]>(actors.map(({ name }) => [name, []]));
  const requests = new Map<string, Request[]>();
  const advances: Advance[] = [];
  const omitted: Step[] = [];
  for (const [index, step] of steps.entries()) {
    const script = 'actor' in step ? scripts.get(step.actor) : undefined;
    if (script) {
      const bare = { ...step, faults: [], expect: null, ask: null, say: null };
      script.push({ index, step: bare, expectsError: expectsErrors(step) });
    } else if (step.action === 'advance') advances.push({ index, milliseconds: step.milliseconds });
    else if (step.action === 'run' && step.request) {
      requests.set(step.actor, [...(requests.get(step.actor) ?? []), step.request]);
    } else if (!redundantSteps.some((action) => action === step.action)) omitted.push(step);
  }
  return { steps: scripts, requests, advances, omitted };
}
