// A scenario cannot pause an actor inside a step. So the search runs an actor's autocommit write as three steps: BEGIN, the
// statement and COMMIT. A counterexample contains those steps.

import { canDeferCommit } from '../../simulator/engine/operations/autocommit-writes.ts';
import type { Actor } from '../../simulator/engine/participants/actor.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';

export type SqlStep = Step & { readonly action: 'sql' };

/** Whether the step sends exactly one statement, an autocommit write that another participant could race with. */
export function isRacingWrite(step: Step, actor: Actor, world: World): step is SqlStep {
  // `writes` and `reads` are invalid inside a transaction.
  if (step.action !== 'sql' || step.writes || step.reads || !actor.isInAutocommit(step.session)) return false;
  return (
    canDeferCommit(step.statement.text, world.options.scenario) &&
    world.sharesDatabase(actor.name, step.session) &&
    actor.countRequests(step) === 1
  );
}

/** Builds the BEGIN or COMMIT around `step`. The COMMIT takes over `concludes`, with the `each` that it refers to. */
export function transactionStep(step: SqlStep, operation: 'begin' | 'commit'): SqlStep {
  const text = operation.toUpperCase();
  const statement = { ...step.statement, text, source: text, parameters: [] };
  const concludes = operation === 'commit' ? step.concludes : null;
  return { ...step, operation, statement, concludes, each: concludes && step.each, as: null };
}

/** Returns the write's step after `events`: null once it has committed, and without `concludes` if it failed. */
export function trackUncommitted(step: SqlStep, events: readonly TraceEvent[]): SqlStep | null {
  const operations = eventsOf(events, 'operation').filter(({ actor }) => actor === step.actor);
  if (operations.some(({ name }) => name === 'commit')) return null;
  return operations.some(({ error }) => error) ? { ...step, concludes: null } : step;
}
