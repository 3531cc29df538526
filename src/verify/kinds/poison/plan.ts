import { pausedAfter } from '../../model/checkpoint.ts';
import { sharePartition, uniqueInputValues } from '../../model/inputs.ts';
import type { GarbageFault, PoisonFault } from '../../model/schedule.ts';
import { containsValue, referencedTables } from '../../model/statement.ts';
import { backlogWorkload, splitIntoBacklogs } from '../../plan/backlogs.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';

/** The smallest number that can identify an input. A smaller one could be another record's id or offset. */
const minDistinctiveNumber = 20;

/**
 * Plans two backlogs for each input topic: one with a malformed record, and one with a record whose write PostgreSQL
 * rejects.
 */
export function planPoisonRecords(planning: PlanningContext): ScheduleDraft<PoisonFault>[] {
  const { service } = planning;
  const topics = service.input.map((input) => (input.kind === 'send' ? input.topic : null));
  return splitIntoBacklogs(service).flatMap((inputs) =>
    inputs.flatMap((first) => {
      const topic = topics[first] ?? null;
      const isFirstOfTopic = topic !== null && topics.indexOf(topic) === first;
      if (!isFirstOfTopic) return [];
      const partitionInputs = inputs.filter((input) => sharePartition(service, first, input));
      // Exclude the last record. Only a later record's offset shows whether the consumer skipped the poison record or
      // is blocked by it.
      const rejections = partitionInputs.slice(0, -1).flatMap((input) => planRejectedWrite(planning, input) ?? []);
      // Prefer the second record, so that the poison record has a neighbor on each side.
      const faults: PoisonFault[] = [{ kind: 'garbage', input: partitionInputs[1] ?? first }];
      const workRejections = rejections.filter((fault) => !rejectsDeadLetter(fault, planning));
      const rejection = workRejections[1] ?? workRejections[0];
      if (rejection) faults.push(rejection);
      // A paused consumer would never read the record.
      return faults
        .filter(({ input }) => pausedAfter(planning.baseline, input).length === 0)
        .map((fault) => ({ workload: backlogWorkload(planning, inputs), faults: [fault] }));
    }),
  );
}

/** Plans a tombstone and an empty object for each input topic, before its second record if it has one. */
export function planOddRecords({ service, baseline }: PlanningContext): ScheduleDraft<GarbageFault>[] {
  const records = service.input.flatMap((input, index) => (input.kind === 'send' ? { topic: input.topic, index } : []));
  return [...Map.groupBy(records, ({ topic }) => topic)].flatMap(([topic, [first, second = first]]) => {
    if (!second || pausedAfter(baseline, second.index).includes(topic)) return [];
    const input = second.index;
    return (['tombstone', 'empty'] as const).map((content) => ({
      workload: { way: 'past-bad-input', lastInput: input },
      faults: [{ kind: 'garbage', input, content }],
    }));
  });
}

/** Whether the fault rejects the dead letter of an invalid input, which leaves the service nowhere to put that input. */
function rejectsDeadLetter(fault: PoisonFault, { baseline }: PlanningContext): boolean {
  if (!('shape' in fault)) return false;
  const { observed, rejectedInputs } = baseline.checker.roles.evidence;
  const deadLetterTables = observed.tables.flatMap(({ name }) =>
    rejectedInputs.hasSink({ kind: 'table', name }) ? name : [],
  );
  return referencedTables(fault.shape, deadLetterTables).length > 0;
}

/** Picks a write to reject, identified by a value that only this input writes. An inbox write is the last resort. */
function planRejectedWrite(
  { service, baseline: { runs, checker } }: PlanningContext,
  input: number,
): PoisonFault | null {
  const statementsByInput = runs[0].checkpoints.slice(1).map(({ statements }) => statements);
  const isSmallNumber = (value: string) => Math.abs(Number(value)) < minDistinctiveNumber;
  const values = uniqueInputValues(service, input).filter((value) => !isSmallNumber(value));
  const candidates = (statementsByInput[input] ?? []).flatMap((statement) => {
    const otherStatements = statementsByInput.toSpliced(input, 1).flat();
    const isUnique = (value: string) =>
      containsValue(statement, value) &&
      !otherStatements.some((other) => other.kind === 'write' && containsValue(other, value));
    const value = statement.kind === 'write' ? values.find(isUnique) : undefined;
    return value === undefined ? [] : ({ kind: 'refusal', input, shape: statement.shape, value } as const);
  });
  const inboxes = checker.roles.tablesWithRole('inbox');
  return candidates.find(({ shape }) => referencedTables(shape, inboxes).length === 0) ?? candidates[0] ?? null;
}
