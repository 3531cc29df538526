import type { WorldStep } from '../../common/model/names.ts';
import { expectsErrors } from '../../simulator/engine/expectations/step-expectations.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { BranchSpec, Scenario, Step } from '../../simulator/scenario/scenario.ts';

/** An actor's step in a free run. */
export interface ScriptedStep {
  /** The index of the step in its branch. */
  readonly index: number;
  /** The step without its faults, expectations and narration. */
  readonly step: Step;
  /** Whether the scenario expects the step to fail. The following steps are then the actor's error handling. */
  readonly expectsError: boolean;
  /** True for a group member's fetch that only drives a rebalance. It does not wait for a record. */
  readonly onlyPolls: boolean;
}

/** An `advance` step. */
export interface ClockAdvance {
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
  readonly advances: readonly ClockAdvance[];
  /** The steps that a free run does not take. */
  readonly omitted: readonly Step[];
  /** The branch's steps as written. */
  readonly originalSteps: readonly Step[];
}

/**
 * What a search does with a world step that belongs to no actor. It omits a `replaced` step, because it has faults and
 * checks of its own. Nothing stands in for an `unsupported` one.
 */
const stepTreatments: Readonly<Record<WorldStep, 'covered' | 'replaced' | 'unsupported'>> = {
  run: 'covered',
  'run-all': 'covered',
  start: 'replaced',
  stop: 'replaced',
  crash: 'replaced',
  restart: 'replaced',
  freeze: 'replaced',
  thaw: 'replaced',
  'kill-session': 'replaced',
  'recreate-slot': 'unsupported',
  advance: 'covered',
  replay: 'unsupported',
  rebalance: 'unsupported',
  'reset-offsets': 'unsupported',
  'add-partitions': 'unsupported',
  'delete-records': 'unsupported',
  broker: 'unsupported',
  postgres: 'unsupported',
  check: 'replaced',
  say: 'covered',
};

/** Whether the search has nothing in place of this omitted step. */
export function isUnsupported(step: Step): boolean {
  return isActorStep(step) || stepTreatments[step.action] === 'unsupported';
}

/** Groups a branch's steps by participant. */
export function buildScript({ actors }: Scenario, { steps }: BranchSpec): Script {
  const scripts = new Map<string, ScriptedStep[]>(actors.map(({ name }) => [name, []]));
  const requests = new Map<string, Request[]>();
  const advances: ClockAdvance[] = [];
  const omitted: Step[] = [];
  const members = findGroupMembers(steps);
  for (const [index, step] of steps.entries()) {
    const script = 'actor' in step ? scripts.get(step.actor) : undefined;
    if (script) {
      const bareStep = { ...step, faults: [], expect: null, ask: null, say: null };
      script.push({ index, step: bareStep, expectsError: expectsErrors(step), onlyPolls: onlyPolls(step, members) });
    } else if (step.action === 'advance') advances.push({ index, milliseconds: step.milliseconds });
    else if (step.action === 'run' && step.request) {
      requests.set(step.actor, [...(requests.get(step.actor) ?? []), step.request]);
    } else if (isActorStep(step) || stepTreatments[step.action] !== 'covered') omitted.push(step);
  }
  return { steps: scripts, requests, advances, omitted, originalSteps: steps };
}

/** Maps each actor that joins a group to whether any of its fetches stores the records with `as`. */
function findGroupMembers(steps: readonly Step[]): ReadonlyMap<string, boolean> {
  const storingActors = new Set(
    steps.flatMap((step) => (step.action === 'fetch' && step.as !== null ? step.actor : [])),
  );
  const members = steps.flatMap((step) => (step.action === 'join' ? step.actor : []));
  return new Map(members.map((member) => [member, storingActors.has(member)]));
}

function onlyPolls(step: Step, members: ReadonlyMap<string, boolean>): boolean {
  if (step.action !== 'fetch' || !members.has(step.actor)) return false;
  if (step.expect?.records) return step.expect.records.value.length === 0;
  const storesOtherFetches = members.get(step.actor) === true;
  return step.as === null && storesOtherFetches;
}
