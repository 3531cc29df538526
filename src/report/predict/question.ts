import type { Run } from '../../engine/run.js';
import { OUTCOMES } from '../../model/names.js';
import { recordName } from '../../model/record.js';
import { rowCountOf } from '../../model/sql.js';
import { statementKindOf } from '../../programs/operations.js';
import type { OperationDone, StepBegan, TraceEvent } from '../../trace/event.js';
import { fetchedRecords } from '../../trace/fetched-records.js';
import type { PartitionState } from '../../trace/partition-state.js';
import { WorldState } from '../../trace/world-state.js';
import { eventsOf, type StepEvents, stepsOf } from '../steps.js';

/** What a reader can be asked about a step before it is shown, in the order in which one kind goes before another. */
export const QUESTION_KINDS = [
  'client',
  'server',
  'waits',
  'count',
  'rows',
  'records',
  'outcome',
  'try-inbox',
  'offset',
] as const;
export type QuestionKind = (typeof QUESTION_KINDS)[number];

/** A question whose answer is in the trace. */
export interface Question {
  /** The number of the step. */
  readonly step: number;
  readonly kind: QuestionKind;
  /** Who acts. */
  readonly actor: string;
  /** What it is about: an operation, an event, a table, a partition of a group. */
  readonly subject: string;
  /** What can be answered: codes that the wording knows, or numbers. */
  readonly options: readonly string[];
  readonly right: string;
  /** Whether it is what the author asks before the step, in other words. */
  readonly isAuthors: boolean;
}

/** What the stores held before a step. */
interface Before {
  readonly rows: ReadonlyMap<string, number>;
  /** In all topics. */
  readonly records: number;
  readonly committed: number | null;
  /** Whether some session had written something and not committed it. */
  readonly isOpen: boolean;
}

/**
 * A question for each decisive step of each run: one that the author asks something before, or in which something goes wrong
 * or waits. Where a run has none it is each turn of a process. The author's own question goes first, then what has been asked
 * least so far.
 */
export function questionsOf(runs: readonly Run[]): Question[][] {
  const asked = new Map<QuestionKind, number>();
  return runs.map(({ trace }) =>
    possibleIn(trace).flatMap((possible) => {
      const [rarest] = possible.toSorted((one, other) => (asked.get(one.kind) ?? 0) - (asked.get(other.kind) ?? 0));
      const question = possible.find(({ isAuthors }) => isAuthors) ?? rarest;
      if (question) asked.set(question.kind, (asked.get(question.kind) ?? 0) + 1);
      return question ?? [];
    }),
  );
}

/** For each decisive step everything that can be asked about it, in the order of the kinds. */
function possibleIn(trace: readonly TraceEvent[]): Question[][] {
  const steps = stepsOf(trace).filter(({ began }) => began.line !== null);
  const decisive = steps.filter(isDecisive);
  const chosen = decisive.length > 0 ? decisive : steps.filter(({ began }) => began.action === 'run');
  const world = new WorldState();
  let before: Before = { rows: new Map(), records: 0, committed: null, isOpen: false };
  let isOpen = false;
  return trace.flatMap((event) => {
    const step =
      event.kind === 'step-began' || event.kind === 'step-ended'
        ? chosen.find(({ began }) => began.step === event.step)
        : undefined;
    if (step && event.kind === 'step-began') before = { ...standing(world, step), isOpen };
    world.apply(event);
    if (event.kind === 'step-ended') isOpen = event.uncommitted.length > 0;
    return step && event.kind === 'step-ended' ? [candidates(step, before, world)] : [];
  });
}

function isDecisive({ began, events }: StepEvents): boolean {
  return began.ask !== null || eventsOf(events, 'operation').some(({ fault, server }) => fault || server === 'blocked');
}

function candidates(step: StepEvents, before: Before, world: WorldState): Question[] {
  const { began, events } = step;
  const { actor } = began;
  if (actor === null) return [];
  const operations = eventsOf(events, 'operation').filter(
    (operation) => operation.actor === actor && !operation.arrived,
  );
  const about = { step: began.step, actor };
  const all = [
    ...inboxQuestion(step, operations),
    ...sqlQuestions(began, operations, before),
    ...faultQuestions(operations),
    ...outcomeQuestion(step),
    ...rowsQuestion(step, before, world),
    ...recordsQuestion(operations, before, world),
    ...offsetQuestion(step, before, world),
  ];
  const isAuthors = ({ kind }: Asked) => authorsWords[kind]?.test(began.ask?.en ?? '') === true;
  return QUESTION_KINDS.flatMap((kind) => all.filter((question) => question.kind === kind)).map((question) => ({
    ...{ ...about, ...question, isAuthors: isAuthors(question) },
  }));
}

type Asked = Omit<Question, 'step' | 'actor' | 'isAuthors'>;

/** By what an author's question, in English, is known to be one of a kind. */
const authorsWords: Readonly<Partial<Record<QuestionKind, RegExp>>> = {
  'try-inbox': /tryInbox/,
  client: /client know/i,
  rows: /how many rows/i,
  records: /how many records/i,
  offset: /\boffset\b.*(?:committed|stand)/i,
  waits: /\bwait/i,
};

function inboxQuestion({ events }: StepEvents, operations: readonly OperationDone[]): Asked[] {
  const found = operations.find(
    ({ name, client, result }) => statementKindOf(name) === 'marker' && client === 'ok' && result?.kind === 'sql',
  );
  const [record] = events.flatMap(fetchedRecords);
  if (found?.result?.kind !== 'sql' || !record) return [];
  const right = found.result.rows.length > 0 ? 'true' : 'false';
  return [{ kind: 'try-inbox', subject: record.event ?? recordName(record), options: ['true', 'false'], right }];
}

/** Where another session has something open a statement may have to wait for it; else what counts is what it finds. */
function sqlQuestions({ action }: StepBegan, [operation]: readonly OperationDone[], { isOpen }: Before): Asked[] {
  if (action !== 'sql' || !operation || operation.fault) return [];
  const { server, client, result } = operation;
  const right = server === 'blocked' ? 'waits' : client === 'error' ? 'error' : 'at-once';
  const count = result?.kind === 'sql' && client === 'ok' ? rowCountOf(result.tag) : null;
  const subject = '';
  return [
    ...(isOpen || right === 'error'
      ? [{ kind: 'waits', subject, options: ['at-once', 'waits', 'error'], right } as const]
      : []),
    ...(count === null
      ? []
      : [{ kind: 'count', subject, options: numbers(0, 1, 2, count), right: String(count) } as const]),
  ];
}

/** A fault leaves the client and the server with a view of their own each. */
function faultQuestions(operations: readonly OperationDone[]): Asked[] {
  const struck = operations.find(({ fault }) => fault?.kind === 'lost-request' || fault?.kind === 'lost-reply');
  if (!struck?.fault) return [];
  const { name: subject, server, client } = struck;
  const known = client === 'ok' ? 'done' : client === 'error' ? 'refused' : 'nothing';
  return [
    { kind: 'server', subject, options: ['done', 'nothing'], right: server === 'done' ? 'done' : 'nothing' },
    { kind: 'client', subject, options: ['done', 'refused', 'nothing'], right: known },
  ];
}

function outcomeQuestion({ began, events }: StepEvents): Asked[] {
  const [concluded, ...more] = eventsOf(events, 'concluded').filter(({ process }) => process === began.actor);
  // What an actor without a program concludes is the author's choice, and cannot be worked out.
  if (!concluded || more.length > 0 || concluded.unit === 0) return [];
  return [
    {
      kind: 'outcome',
      subject: concluded.record.event ?? recordName(concluded.record),
      options: OUTCOMES,
      right: concluded.outcome,
    },
  ];
}

/** Of the table that holds what comes of the events that somebody reads, or that the step has changed. */
function rowsQuestion({ began, events }: StepEvents, { rows }: Before, world: WorldState): Asked[] {
  const changed = eventsOf(events, 'rows-committed').flatMap(({ database, changes }) =>
    changes.map(({ table }) => `${database}.${table}`),
  );
  const group = world.processes.get(began.actor ?? '')?.group ?? null;
  const own = group === null ? [] : world.effectsOf(group).map(nameOf);
  const effects = world.tablesOf('effect').map((each) => [nameOf(each), each.table.size] as const);
  const [subject, size] =
    effects.find(([name]) => changed.includes(name)) ?? effects.find(([name]) => own.includes(name)) ?? [];
  if (subject === undefined || size === undefined) return [];
  const now = rows.get(subject) ?? 0;
  return [{ kind: 'rows', subject, options: numbers(now, now + 1, now + 2, size), right: String(size) }];
}

function nameOf({ database, table }: ReturnType<WorldState['tablesOf']>[number]): string {
  return `${database}.${table.info.name}`;
}

/** Of the topic that somebody sends records to, where there is no doubt which that is. */
function recordsQuestion(operations: readonly OperationDone[], { records }: Before, world: WorldState): Asked[] {
  const [topic, ...others] = world.partitions;
  if (!topic || others.length > 0 || operations.every(({ name }) => name !== 'produce')) return [];
  const [subject, partitions] = topic;
  const size = recordsIn(partitions);
  return [{ kind: 'records', subject, options: numbers(records, records + 1, records + 2, size), right: String(size) }];
}

function recordsIn(partitions: readonly PartitionState[]): number {
  return partitions.reduce((sum, { records }) => sum + records.length, 0);
}

function offsetQuestion(step: StepEvents, { committed }: Before, world: WorldState): Asked[] {
  const read = readIn(step, world);
  if (!read) return [];
  const { group, topic, partition, offset } = read;
  const now = world.committed(group, topic, partition);
  const options = [
    ...(committed === null || now === null ? ['none'] : []),
    ...numbers(committed ?? offset, offset, offset + 1, now ?? offset),
  ];
  return [
    { kind: 'offset', subject: `${group} ${topic}-${partition}`, options, right: now === null ? 'none' : String(now) },
  ];
}

/** The record that a process has read in a step, and for which group. */
function readIn({ began, events }: StepEvents, world: WorldState) {
  const group = world.processes.get(began.actor ?? '')?.group ?? null;
  const [record] = events.flatMap((event) =>
    event.kind === 'operation' && event.actor === began.actor ? fetchedRecords(event) : [],
  );
  return group === null || !record ? null : { ...record, group };
}

function standing(world: WorldState, step: StepEvents): Omit<Before, 'isOpen'> {
  const read = readIn(step, world);
  return {
    rows: new Map(world.tablesOf('effect').map((each) => [nameOf(each), each.table.size])),
    records: recordsIn([...world.partitions.values()].flat()),
    committed: read && world.committed(read.group, read.topic, read.partition),
  };
}

/** Each number once, in their order. */
function numbers(...all: readonly number[]): string[] {
  return [...new Set(all)].sort((one, other) => one - other).map(String);
}
