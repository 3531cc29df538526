// The SQL errors that expose a consumer that skips a failed record. The connection must stay open, or the consumer may
// exit and get the record again. Another record must follow, because only its offset commit makes the loss permanent.

import type { JournalStatement } from '../harness/journal.ts';
import { inputKindKey, isRequest, sharePartition } from '../model/inputs.ts';
import { faultedInput, type Schedule } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { referencedTables } from '../model/statement.ts';
import type { Service } from '../service-file/service.ts';
import { findFirstWork, listConsumers, listSteps, type Step } from './consumer-work.ts';
import type { PlanningContext } from './planning.ts';

/** The schedule with the lowest sum is selected. */
const costs = { mayHitOtherHandler: 1, failsRead: 2, hasNoNextRecord: 4, mayCloseConnection: 8 };

interface InputWork {
  readonly steps: readonly Step[];
  readonly statements: readonly JournalStatement[];
  readonly schedules: readonly Schedule[];
}

/** Returns an SQL error in each consumer group's first work, and one in its first commit if that comes later. */
export function findEssentialErrors(plan: readonly Schedule[], planning: PlanningContext): Schedule[] {
  const consumers = listConsumers(planning);
  const inputs = listInputWork(plan, planning);
  return consumers.flatMap((consumer) => {
    const choices = inputs.flatMap((work, input) => {
      const commits = work.steps.filter(({ effect }) => effect.kind === 'commit' || effect.kind === 'offset-commit');
      const firstSteps = [work.steps, commits].flatMap((steps) => findFirstWork(consumer, consumers, steps));
      const errors = [...new Set(firstSteps)].flatMap((step) => pickCheapest(listErrors(step, work)) ?? []);
      if (errors.length === 0) return [];
      const inputCost = hasNextRecord(input, planning.service) ? 0 : costs.hasNoNextRecord;
      return { errors, cost: inputCost + Math.min(...errors.map(({ cost }) => cost)) };
    });
    return pickCheapest(choices)?.errors.map(({ schedule }) => schedule) ?? [];
  });
}

function pickCheapest<Choice extends { readonly cost: number }>(choices: readonly Choice[]): Choice | undefined {
  return choices.toSorted((one, other) => one.cost - other.cost)[0];
}

function listInputWork(plan: readonly Schedule[], planning: PlanningContext): InputWork[] {
  const { checker, runs } = planning.baseline;
  const isRelayPoll = ({ kind, shape }: JournalStatement) =>
    kind === 'read' && referencedTables(shape, checker.roles.tablesWithRole('outbox')).length > 0;
  return listSteps(planning).map((steps, input) => ({
    steps,
    statements: (runs[0].checkpoints[input + 1]?.statements ?? []).filter((statement) => !isRelayPoll(statement)),
    schedules: plan.filter(
      ({ workload, faults: [fault] }) => workload.way === 'serial' && fault && faultedInput(fault) === input,
    ),
  }));
}

/** A schedule sends the next input to a stalled consumer only under these conditions. */
function hasNextRecord(index: number, service: Service): boolean {
  const [input, nextInput] = service.input.slice(index);
  if (!nextInput || inputKindKey(input) !== inputKindKey(nextInput)) return false;
  return isRequest(input) || sharePartition(service, index, index + 1);
}

/** Returns the steps that may follow from the statement. Its first execution, which a fault hits, leads to the first. */
function findResultingSteps({ kind, shape, sideEffectsBefore }: JournalStatement, steps: readonly Step[]): Step[] {
  const laterSteps = steps.filter(({ position }) => position >= sideEffectsBefore);
  if (kind !== 'write') return laterSteps.filter(({ effect }) => effect.kind !== 'offset-commit').slice(0, 1);
  return laterSteps.filter(
    ({ effect }) =>
      effect.kind === 'commit' && effect.writes.some(({ table }) => referencedTables(shape, [table]).length > 0),
  );
}

function listErrors(step: Step, { steps, statements, schedules }: InputWork): { schedule: Schedule; cost: number }[] {
  const ownStatements = statements.filter((statement) => findResultingSteps(statement, steps)[0] === step);
  // The error of a write outside a transaction block is not fatal, unlike that of a COMMIT statement.
  const isAutocommit = ownStatements.some(({ kind, writesBefore }) => kind === 'write' && writesBefore === null);
  const equalSteps = steps.filter(({ effect }) => sideEffectKey(effect) === sideEffectKey(step.effect));
  return schedules.flatMap((schedule) => {
    const [fault] = schedule.faults;
    if (fault?.kind === 'error' && step.effect.kind === 'commit') {
      const { change, occurrence } = fault.faultPoint;
      const isAtStep = sideEffectKey(change) === sideEffectKey(step.effect) && equalSteps[occurrence - 1] === step;
      return isAtStep ? { schedule, cost: isAutocommit ? 0 : costs.mayCloseConnection } : [];
    }
    if (fault?.kind !== 'statement') return [];
    const statement = ownStatements.find(({ shape }) => shape === fault.shape);
    if (statement && fault.trouble === 'timeout') return { schedule, cost: costs.failsRead };
    if (!statement || fault.trouble !== 'deadlock') return [];
    return { schedule, cost: findResultingSteps(statement, steps).length > 1 ? costs.mayHitOtherHandler : 0 };
  });
}
