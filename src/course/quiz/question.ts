import { isLoss } from '../../common/model/fault.ts';
import { OUTCOMES } from '../../common/model/names.ts';
import type { PartitionRef } from '../../common/model/place-text.ts';
import { parseRowCount } from '../../common/model/sql.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { QUESTION_KINDS, type QuestionKind } from '../../simulator/messages/question-kinds.ts';
import { statementKindOf } from '../../simulator/programs/operations.ts';
import type { OperationDone, RecordRef, StepBegan, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import type { PartitionState } from '../../simulator/trace/partition-state.ts';
import { isOneWay } from '../../simulator/trace/step-facts.ts';
import { eventsOf, groupBySteps, type StepEvents } from '../../simulator/trace/steps.ts';
import { WorldState } from '../../simulator/trace/world-state.ts';
import { fetchedQuestion } from './fetched-question.ts';
import { numberOptions } from './number-options.ts';

/** A question whose answer is in the trace. */
export interface Question {
  /** The number of the step. */
  readonly step: number;
  readonly kind: QuestionKind;
  readonly actor: string;
  /** An operation, a table, a topic or a group. Empty for a question about a record. */
  readonly subject: string;
  /** The record, or the group's partition. */
  readonly place?: RecordRef | PartitionRef;
  /** The possible answers, as message keys or numbers. */
  readonly options: readonly string[];
  /** The correct one among `options`. */
  readonly right: string;
  /** Whether this question rephrases the step's `ask`. */
  readonly matchesAsk: boolean;
}

/** Row counts, the record count and the committed offset before a step. */
interface StateBefore {
  readonly rows: ReadonlyMap<string, number>;
  /** The total record count across all topics. */
  readonly records: number;
  readonly committed: number | null;
  /** Whether any session had uncommitted writes. */
  readonly hasUncommitted: boolean;
}

/**
 * Picks one question per key step: a step with an `ask`, a fault, a blocked statement, or a fetch that encounters an
 * open or aborted Kafka transaction. A run without such steps uses its `run` steps. Prefers a question that matches the
 * `ask`, then the kind used least so far.
 */
export function generateQuestions(runs: readonly Run[]): Question[][] {
  const timesAsked = new Map<QuestionKind, number>();
  return runs.map(({ trace }) =>
    candidatesByStep(trace).flatMap((candidates) => {
      const [rarest] = candidates.toSorted(
        (one, other) => (timesAsked.get(one.kind) ?? 0) - (timesAsked.get(other.kind) ?? 0),
      );
      const question = candidates.find(({ matchesAsk }) => matchesAsk) ?? rarest;
      if (question) timesAsked.set(question.kind, (timesAsked.get(question.kind) ?? 0) + 1);
      return question ?? [];
    }),
  );
}

/** Returns all possible questions for each key step, in priority order. */
function candidatesByStep(trace: readonly TraceEvent[]): Question[][] {
  const steps = groupBySteps(trace).filter(({ began }) => began.line !== null);
  const keySteps = steps.filter(isKeyStep);
  const questionSteps = keySteps.length > 0 ? keySteps : steps.filter(({ began }) => began.action === 'run');
  const fetches = new Map(steps.filter(({ began }) => began.action === 'fetch').map((step) => [step.began.step, step]));
  const world = new WorldState();
  let before: StateBefore = { rows: new Map(), records: 0, committed: null, hasUncommitted: false };
  let hasUncommitted = false;
  return trace.flatMap((event) => {
    if (event.kind !== 'step-began' && event.kind !== 'step-ended') {
      world.apply(event);
      return [];
    }
    const step = questionSteps.find(({ began }) => began.step === event.step);
    if (step && event.kind === 'step-began') before = { ...captureCounts(world, step), hasUncommitted };
    world.apply(event);
    if (event.kind === 'step-began') return [];
    hasUncommitted = event.uncommitted.length > 0;
    const fetchStep = fetches.get(event.step);
    const fetchQuestions = fetchStep ? fetchedQuestion(fetchStep, world) : [];
    if (fetchQuestions.length > 0) return [fetchQuestions.map((question) => ({ ...question, matchesAsk: false }))];
    return step ? [candidatesFor(step, before, world)] : [];
  });
}

function isKeyStep({ began, events }: StepEvents): boolean {
  return began.ask !== null || eventsOf(events, 'operation').some(({ fault, server }) => fault || server === 'blocked');
}

function candidatesFor(step: StepEvents, before: StateBefore, world: WorldState): Question[] {
  const { began, events } = step;
  const { actor } = began;
  if (actor === null) return [];
  const operations = eventsOf(events, 'operation').filter(
    (operation) => operation.actor === actor && !operation.arrived,
  );
  const questions = [
    ...inboxQuestion(step, operations),
    ...sqlQuestions(began, operations, before),
    ...faultQuestions(operations),
    ...outcomeQuestion(step, world),
    ...rowsQuestion(step, before, world),
    ...recordsQuestion(operations, before, world),
    ...offsetQuestion(step, before, world),
  ];
  const matchesAsk = ({ kind }: QuestionBody) => askPatterns[kind]?.test(began.ask?.en ?? '') === true;
  return QUESTION_KINDS.flatMap((kind) => questions.filter((question) => question.kind === kind)).map((question) => ({
    step: began.step,
    actor,
    ...question,
    matchesAsk: matchesAsk(question),
  }));
}

type QuestionBody = Omit<Question, 'step' | 'actor' | 'matchesAsk'>;

/** Recognizes the kind of an author's question from its English text. */
const askPatterns: Readonly<Partial<Record<QuestionKind, RegExp>>> = {
  'try-inbox': /tryInbox/,
  client: /client know/i,
  rows: /how many rows/i,
  records: /how many records/i,
  offset: /\boffset\b.*(?:committed|stand)/i,
  waits: /\bwait/i,
};

function inboxQuestion({ events }: StepEvents, operations: readonly OperationDone[]): QuestionBody[] {
  const inboxCheck = operations.find(
    ({ name, client, result }) => statementKindOf(name) === 'marker' && client === 'ok' && result?.kind === 'sql',
  );
  const [record] = events.flatMap(fetchedRecords);
  if (inboxCheck?.result?.kind !== 'sql' || !record) return [];
  const right = inboxCheck.result.rows.length > 0 ? 'true' : 'false';
  return [{ kind: 'try-inbox', subject: '', place: record, options: ['true', 'false'], right }];
}

/** Asks for a statement's row count. With uncommitted writes or an error, also asks whether it waits or fails. */
function sqlQuestions(
  { action }: StepBegan,
  [operation]: readonly OperationDone[],
  { hasUncommitted }: StateBefore,
): QuestionBody[] {
  if (action !== 'sql' || !operation || operation.fault) return [];
  const { server, client, result } = operation;
  let right: 'waits' | 'error' | 'at-once' = 'at-once';
  if (server === 'blocked') right = 'waits';
  else if (client === 'error') right = 'error';
  const count = result?.kind === 'sql' && client === 'ok' ? parseRowCount(result.tag) : null;
  const questions: QuestionBody[] = [];
  if (hasUncommitted || right === 'error')
    questions.push({ kind: 'waits', subject: '', options: ['at-once', 'waits', 'error'], right });
  if (count !== null)
    questions.push({ kind: 'count', subject: '', options: numberOptions(0, 1, 2, count), right: String(count) });
  return questions;
}

/** Builds questions about a lost request or reply, after which the client's and the server's views may differ. */
function faultQuestions(operations: readonly OperationDone[]): QuestionBody[] {
  // A response has no server that could have executed it.
  const faultedOperation = operations.find(({ name, fault }) => name !== 'respond' && isLoss(fault?.kind));
  // A retry, or a send that expects no reply, hides the loss from the application.
  if (!faultedOperation || faultedOperation.attempt || isOneWay(faultedOperation)) return [];
  const { name: subject, server, client } = faultedOperation;
  let clientBelief: 'done' | 'refused' | 'nothing' = 'nothing';
  if (client === 'ok') clientBelief = 'done';
  else if (client === 'error') clientBelief = 'refused';
  return [
    { kind: 'server', subject, options: ['done', 'nothing'], right: server === 'done' ? 'done' : 'nothing' },
    { kind: 'client', subject, options: ['done', 'refused', 'nothing'], right: clientBelief },
  ];
}

function outcomeQuestion({ began, events }: StepEvents, world: WorldState): QuestionBody[] {
  const [concluded, ...otherOutcomes] = eventsOf(events, 'concluded').filter(({ process }) => process === began.actor);
  // The author scripts an actor's outcome, so the user cannot deduce it.
  if (!concluded || otherOutcomes.length > 0 || concluded.unit === 0) return [];
  return [
    {
      kind: 'outcome',
      subject: '',
      place: concluded.record,
      options: OUTCOMES.filter((outcome) => outcome !== 'rejected' || world.groupOf(concluded.process)?.deadLetter),
      right: concluded.outcome,
    },
  ];
}

/** Asks for the row count of an effect table: one that the step changed, or else one that its group writes to. */
function rowsQuestion({ began, events }: StepEvents, { rows }: StateBefore, world: WorldState): QuestionBody[] {
  const changedTables = eventsOf(events, 'rows-committed').flatMap(({ database, changes }) =>
    changes.map(({ table }) => `${database}.${table}`),
  );
  const group = world.processes.get(began.actor ?? '')?.group ?? null;
  const groupTables = group === null ? [] : world.effectTablesOf(group).map(nameOf);
  const effectTables = world.tablesOf('effect');
  const findAmong = (names: readonly string[]) => effectTables.find((candidate) => names.includes(nameOf(candidate)));
  const effectTable = findAmong(changedTables) ?? findAmong(groupTables);
  if (!effectTable) return [];
  const subject = nameOf(effectTable);
  const { size } = effectTable.table;
  const rowsBefore = rows.get(subject) ?? 0;
  return [
    {
      kind: 'rows',
      subject,
      options: numberOptions(rowsBefore, rowsBefore + 1, rowsBefore + 2, size),
      right: String(size),
    },
  ];
}

function nameOf({ database, table }: ReturnType<WorldState['tablesOf']>[number]): string {
  return `${database}.${table.info.name}`;
}

/** Asks for the record count after a produce, if the scenario has only one topic. */
function recordsQuestion(
  operations: readonly OperationDone[],
  { records }: StateBefore,
  world: WorldState,
): QuestionBody[] {
  const [topic, ...otherTopics] = world.partitions;
  if (!topic || otherTopics.length > 0 || operations.every(({ name }) => name !== 'produce')) return [];
  const [subject, partitions] = topic;
  const size = recordsIn(partitions);
  return [
    { kind: 'records', subject, options: numberOptions(records, records + 1, records + 2, size), right: String(size) },
  ];
}

function recordsIn(partitions: readonly PartitionState[]): number {
  return partitions.reduce((sum, { records }) => sum + records.length, 0);
}

function offsetQuestion(step: StepEvents, { committed }: StateBefore, world: WorldState): QuestionBody[] {
  const fetchedRecord = recordFetchedIn(step, world);
  if (!fetchedRecord) return [];
  const { group, topic, partition, offset } = fetchedRecord;
  const committedAfter = world.committed(group, topic, partition);
  const options = [
    ...(committed === null || committedAfter === null ? ['none'] : []),
    ...numberOptions(committed ?? offset, offset, offset + 1, committedAfter ?? offset),
  ];
  return [
    {
      kind: 'offset',
      subject: group,
      place: { topic, partition },
      options,
      right: committedAfter === null ? 'none' : String(committedAfter),
    },
  ];
}

/** The first record that the step's participant fetched, with its consumer group. */
function recordFetchedIn({ began, events }: StepEvents, world: WorldState) {
  const group = world.processes.get(began.actor ?? '')?.group ?? null;
  const [record] = events.flatMap((event) =>
    event.kind === 'operation' && event.actor === began.actor ? fetchedRecords(event) : [],
  );
  return group === null || !record ? null : { ...record, group };
}

function captureCounts(world: WorldState, step: StepEvents): Omit<StateBefore, 'hasUncommitted'> {
  const fetchedRecord = recordFetchedIn(step, world);
  return {
    rows: new Map(world.tablesOf('effect').map((effectTable) => [nameOf(effectTable), effectTable.table.size])),
    records: recordsIn([...world.partitions.values()].flat()),
    committed: fetchedRecord && world.committed(fetchedRecord.group, fetchedRecord.topic, fetchedRecord.partition),
  };
}
