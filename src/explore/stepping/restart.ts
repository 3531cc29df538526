// Restarts a participant in `run --step`. An actor is a script, so its restart must also rewind the script.

import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { findCodePosition } from '../../simulator/engine/listings/trace-code.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import type { StepSkipped } from '../../simulator/trace/skip-event.ts';
import { eventsOf, groupBySteps, type StepEvents } from '../../simulator/trace/steps.ts';
import { runManually } from './manual-run.ts';

export interface Restart {
  readonly steps: readonly ScheduledStep[];
  /** Whether steps were dropped, because the actor's code would do something else now. */
  readonly isCutShort: boolean;
}

/** Whether the step at `index` cannot run, because its participant has crashed. */
export function isStepOfDeadParticipant({ trace }: Run, index: number): boolean {
  const step = groupBySteps(trace)[index];
  return step !== undefined && isSkipped(step, 'dead');
}

/** Restarts `name` before the step at `index`. An actor then repeats its interrupted unit of work from the start. */
export async function withRestart(
  base: BaseScenario,
  { steps, run }: { readonly steps: readonly ScheduledStep[]; readonly run: Run },
  name: string,
  index: number,
  server: DatabaseServer,
): Promise<Restart> {
  const repeated = findInterruptedSteps(run, name, index).flatMap((earlier) => {
    const step = steps[earlier];
    // The outcome that the author declared was that of the first attempt.
    return step ? { ...step, faults: [], silent: true, interrupted: true } : [];
  });
  let restarted = steps.toSpliced(index, 0, { restart: name }, ...repeated);
  let outcome = await runManually(base, restarted, server);
  if ('problems' in outcome) return { steps: restarted, isCutShort: false };

  // Another participant may hold a lock by now, so it must finish first.
  const postponed = dropUntil(listOwnSteps(outcome.run, name, index + 1), (step) => isSkipped(step, 'waiting'));
  if (postponed.length > 0) {
    restarted = [...omitSteps(restarted, postponed), ...postponed.flatMap((step) => restarted[indexOf(step)] ?? [])];
    outcome = await runManually(base, restarted, server);
    if ('problems' in outcome) return { steps: restarted, isCutShort: false };
  }

  const unfit = findUnfitSteps(outcome.run, name, index + 1);
  return { steps: omitSteps(restarted, unfit), isCutShort: unfit.length > 0 };
}

/** The indexes of the steps that the actor has run in its unfinished unit of work. */
function findInterruptedSteps(run: Run, name: string, index: number): number[] {
  const ownSteps = listOwnSteps(run, name, 0).filter((step) => isActorWork(run, step));
  const done = ownSteps.filter((step) => indexOf(step) < index && !isSkipped(step, 'dead'));
  const last = done.flatMap(({ events }) => eventsOf(events, 'operation')).findLast(({ actor }) => actor === name);
  if (!last) return [];
  const lastFetch = done.findLastIndex(({ began }) => began.action === 'fetch');
  if (lastFetch >= 0) {
    const nextAction = ownSteps.find((step) => indexOf(step) >= index)?.began.action ?? 'fetch';
    const isFinished = last.name === 'commit-offset' && last.server === 'done' && nextAction === 'fetch';
    return isFinished ? [] : done.slice(lastFetch).map(indexOf);
  }
  const position = findCodePosition(run.code, last);
  if (!position?.isListed || last.client !== 'crashed') return [];
  const unitSteps = dropUntil(done, (step) => listPositions(run, step).some(({ unit }) => unit === position.unit));
  // Unlike a record, a request whose transaction has committed does not arrive again.
  const hasCommitted = unitSteps.some(({ events }) =>
    eventsOf(events, 'operation').some(
      (sent) => sent.actor === name && sent.name === 'commit' && sent.server === 'done',
    ),
  );
  return hasCommitted ? [] : unitSteps.map(indexOf);
}

/**
 * A script is written for certain replies. From the first step that lacks a value or departs from the listing, it no
 * longer shows what the code does, until the actor's next restart.
 */
function findUnfitSteps(run: Run, name: string, from: number): StepEvents[] {
  let isUnfit = false;
  return listOwnSteps(run, name, from).filter((step) => {
    if (step.began.action === 'restart') isUnfit = false;
    if (!isActorWork(run, step)) return false;
    const departs = run.code?.listings.has(name) === true && listPositions(run, step).some(({ isListed }) => !isListed);
    isUnfit ||= isSkipped(step, 'no-value') || (departs && step.began.action !== 'fetch');
    return isUnfit;
  });
}

function listOwnSteps({ trace }: Run, name: string, from: number): StepEvents[] {
  return groupBySteps(trace).filter((step) => step.began.actor === name && indexOf(step) >= from);
}

function isActorWork({ branch }: Run, step: StepEvents): boolean {
  const spec = branch.steps[indexOf(step)];
  return spec !== undefined && isActorStep(spec);
}

function listPositions({ code }: Run, { began, events }: StepEvents) {
  return eventsOf(events, 'operation')
    .filter(({ actor }) => actor === began.actor)
    .flatMap((operation) => findCodePosition(code, operation) ?? []);
}

function isSkipped({ events }: StepEvents, reason: StepSkipped['why']): boolean {
  return eventsOf(events, 'step-skipped').some(({ why, of }) => why === reason && !of);
}

function indexOf({ began }: StepEvents): number {
  return began.step - 1;
}

function omitSteps(steps: readonly ScheduledStep[], omitted: readonly StepEvents[]): ScheduledStep[] {
  const indexes = omitted.map(indexOf);
  return steps.filter((_, index) => !indexes.includes(index));
}

function dropUntil(steps: readonly StepEvents[], isFirst: (step: StepEvents) => boolean): StepEvents[] {
  const first = steps.findIndex(isFirst);
  return first < 0 ? [] : steps.slice(first);
}
