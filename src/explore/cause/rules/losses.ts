// Facts about work that was never done.

import type { TableRole } from '../../../common/model/sql.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import { hasPhrase } from '../../../servers/postgres/sql/phrases.ts';
import { invariantTraits } from '../../../simulator/invariants/registry.ts';
import { findPassedCursor } from '../cursor.ts';
import { isApplied, mentionsTable, nameWithSource } from '../units.ts';
import type { Attempt, EventHistory, Fact, Interruption } from './history.ts';

const isOffsetEarly = ({ harm }: EventHistory) => harm.evidence?.code === 'offset-over-unresolved';
const mayBeLost = (history: EventHistory) =>
  history.harm.kind === 'missing' || history.isCounterWrong || isOffsetEarly(history);

const afterFault =
  (check: (interruption: Interruption, history: EventHistory) => ReturnType<Fact>): Fact =>
  (history) =>
    mayBeLost(history) && history.interruption && check(history.interruption, history);

/** The trace position of the first commit of an offset past the attempt's record; -1 if there is none. */
function findOffsetCommit(
  { attempt: { record } }: { readonly attempt: Attempt },
  { run, process }: EventHistory,
): number {
  return run.trace.findIndex(
    (event) =>
      event.kind === 'offset-committed' &&
      event.group === run.world.processes.get(process.name)?.group &&
      event.process !== null &&
      event.topic === record?.topic &&
      event.partition === record.partition &&
      event.offset > record.offset,
  );
}

/** The tables that lack the event's work. A violation may name none, or the table of its marker or its source. */
function listWorkTables({ harm, table, run, process }: EventHistory): string[] {
  if (harm.effect) return [];
  const tablesOf = (role: TableRole) =>
    run.world.tablesOf(role, process.database ?? '').map(({ table }) => table.info.name);
  const isWork =
    table !== undefined && !invariantTraits(harm.invariant)?.reportsLostEvents && !tablesOf('marker').includes(table);
  if (isWork) return [table];
  return process.program === 'handler' ? tablesOf('effect') : [];
}

const isNeverSent = (history: EventHistory) => !history.listSends().some(isApplied);
const leftNothing = (history: EventHistory) => history.changes.length === 0 && isNeverSent(history);

export const lossFacts = {
  offsetBeforeWork: afterFault((interruption, history) => {
    const position = findOffsetCommit(interruption, history);
    if (position < 0 || position > interruption.failure.endedAt || !leftNothing(history)) return false;
    const event = quoteBlank(history.event);
    return {
      en: `The offset of ${event} was already committed by then, but none of its work was`,
      ru: `Offset ${event} к этому моменту уже был закоммичен, а его обработка нет`,
    };
  }),

  /** `contiguous-checkpoint` sees this order even without a fault. */
  offsetBeforeWrite: (history) => {
    const [write] = history.changes;
    if (!isOffsetEarly(history) || !write || history.interruption) return false;
    const position = findOffsetCommit(write, history);
    if (position < 0 || position > write.commit.sentAt) return false;
    const event = quoteBlank(history.event);
    const name = nameWithSource(write.statement.operation);
    return {
      en: `The offset of ${event} was committed before ${name} was`,
      ru: `Offset ${event} был закоммичен раньше, чем ${name}`,
    };
  },

  offsetAfterFailure: afterFault((interruption, history) => {
    const { attempt, failure } = interruption;
    const isLastAttempt = history.attempts.at(-1) === attempt && failure.operation.client !== 'crashed';
    if (!isLastAttempt || findOffsetCommit(interruption, history) <= failure.endedAt || !leftNothing(history))
      return false;
    const event = quoteBlank(history.event);
    return {
      en: `Afterwards, an offset past ${event} was committed, although none of its work had been`,
      ru: `После этого был закоммичен offset дальше ${event}, хотя его обработка так и не была закоммичена`,
    };
  }),

  committedPart: afterFault(({ attempt, failure }, history) => {
    const [part] = history.changes;
    if (part?.attempt !== attempt || part.commit.sentAt > failure.sentAt) return false;
    const name = nameWithSource(part.statement.operation);
    return { en: `${name} was already committed by then`, ru: `${name} к этому моменту уже был закоммичен` };
  }),

  /** A consumer that never got the record again has lost it to an offset commit. */
  retriedOrRequested: ({ attempts, process }) => attempts.length > 1 || process.program === 'endpoint',

  neverWritten: (history) => {
    const tables = listWorkTables(history);
    if (tables.length === 0 || history.changes.some(({ change }) => tables.includes(change.table))) return false;
    const event = quoteBlank(history.event);
    return {
      en: `No attempt committed a write for ${event} to ${tables.join(', ')}`,
      ru: `Ни одна попытка не закоммитила запись для ${event} в ${tables.join(', ')}`,
    };
  },

  neverSent: (history) => {
    const { harm, process, units } = history;
    // A consumer's work may be a write alone.
    const isSender =
      process.program !== 'handler' ||
      units.flat().some((traced) => history.isOwn(traced) && traced.operation.name === 'produce');
    if (!invariantTraits(harm.invariant)?.reportsLostEvents || !isSender || !isNeverSent(history)) return false;
    const event = quoteBlank(history.event);
    return {
      en: `No send of ${event} from ${process.name} took effect`,
      ru: `Ни одна отправка ${event} из ${process.name} не дошла до получателя`,
    };
  },

  /** Whether anything else read the committed rows, as a relay does. */
  hasReader: ({ units, attempts, changes }) => {
    const others = units.filter((unit) => !attempts.some(({ operations }) => operations === unit)).flat();
    return others.some(
      (traced) =>
        traced.operation.name === 'read-changes' ||
        (hasPhrase(traced.operation.sql?.text ?? '', 'select|update|delete') &&
          changes.some(({ change }) => mentionsTable(traced, change.table))),
    );
  },

  markedBeforeSend: afterFault(({ attempt, failure }, history) => {
    const mark = history.changes.find(({ change }) => change.kind !== 'insert');
    const isFirst = mark && history.listSends().every(({ sentAt }) => sentAt > mark.commit.sentAt);
    if (!isFirst || mark.attempt !== attempt || mark.commit.sentAt > failure.sentAt) return false;
    const name = nameWithSource(mark.statement.operation);
    return { en: `${name} was already committed by then`, ru: `${name} к этому моменту уже был закоммичен` };
  }),

  /** After several sends, the change may only count the attempts. */
  markedAfterFailedSend: afterFault(({ attempt, failure }, history) => {
    const [send, otherSend] = history.listSends();
    const [mark] = history.changes;
    if (send !== failure || otherSend || mark?.attempt !== attempt || mark.statement.sentAt < failure.sentAt)
      return false;
    const name = nameWithSource(mark.statement.operation);
    const event = quoteBlank(history.event);
    return {
      en: `${name} then changed the row of ${event} anyway`,
      ru: `${name} после этого всё равно изменил строку ${event}`,
    };
  }),

  passedCursor: (history) => {
    const { harm, attempts, run, process, units } = history;
    if (harm.kind !== 'missing' || attempts.length > 0) return false;
    const commits = units.flat().flatMap((commit) => commit.changes.map((change) => ({ commit, change })));
    commits.sort((one, other) => one.commit.endedAt - other.commit.endedAt);
    const queries = units.flat().filter((traced) => history.isOwn(traced));
    const polled = commits.filter(({ change }) => queries.some((query) => mentionsTable(query, change.table)));
    const stored = polled.find(({ change }) => change.kind === 'insert' && history.isEventRow(change));
    const columns = run.world.databases.get(process.database ?? '')?.get(stored?.change.table ?? '')?.info.columns;
    const passed =
      stored && columns && findPassedCursor(stored, columns, polled, ({ commit }) => history.isOwn(commit));
    if (!passed) return false;
    const { column, cursor, value } = passed;
    const event = quoteBlank(history.event);
    return {
      en: `${history.process.name} had stored the position ${column}=${cursor} before the row of ${event} was committed with ${column}=${value}`,
      ru: `${history.process.name} сохранил позицию ${column}=${cursor} раньше, чем закоммитилась строка ${event} с ${column}=${value}`,
    };
  },
} satisfies Record<string, Fact>;
