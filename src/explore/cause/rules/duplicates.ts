// Facts about work that was done twice.

import { quoteBlank } from '../../../common/text/visible.ts';
import { hasPhrase } from '../../../servers/postgres/sql/phrases.ts';
import { isAffectedRow } from '../harm.ts';
import { isApplied, mentionsTable, nameWithSource, rowCount, type TracedOperation } from '../units.ts';
import type { CommittedChange, EventHistory, Fact } from './history.ts';

interface RepeatedWrite {
  readonly first: CommittedChange;
  readonly second: CommittedChange;
  /** The SQL statements of the second attempt, up to the commit of its write. */
  readonly statements: readonly TracedOperation[];
}

/** Finds two attempts that both inserted the duplicated row, or both changed the wrong counter. */
function findRepeatedWrite({ harm, run, table, changes, isCounterWrong }: EventHistory): RepeatedWrite | undefined {
  if (!isCounterWrong && harm.kind !== 'duplicated') return undefined;
  const [first, ...others] = changes.filter(
    ({ change }) =>
      change.table === table &&
      (isCounterWrong || change.kind === 'insert') &&
      isAffectedRow(harm, run, harm.table, change.after),
  );
  const [second] = others;
  // An attempt that writes twice has another bug.
  if (!first || !second || first.attempt === second.attempt) return undefined;
  const statements = second.attempt.operations.filter(
    ({ operation, sentAt }) => operation.sql && sentAt <= second.commit.sentAt,
  );
  return { first, second, statements };
}

const aboutWrite =
  (check: (write: RepeatedWrite, history: EventHistory) => ReturnType<Fact>): Fact =>
  (history) => {
    const write = findRepeatedWrite(history);
    return write && check(write, history);
  };

const sqlOf = ({ operation }: TracedOperation) => operation.sql?.text ?? '';
const readsRows = (traced: TracedOperation) => hasPhrase(sqlOf(traced), 'exists|from|merge|call');

/** The keys of the external calls that the service applied. */
function listCallKeys(history: EventHistory): (string | undefined)[] {
  const { effect, kind } = history.harm;
  if (!effect || kind !== 'duplicated') return [];
  const callsOfAttempts = history.attempts.map((attempt) =>
    history.listSends([attempt]).filter((call) => isApplied(call) && call.operation.subject?.split(' ')[0] === effect),
  );
  if (callsOfAttempts.some((calls) => calls.length > 1)) return [];
  return callsOfAttempts
    .flat()
    .map(({ operation: { result } }) => (result?.kind === 'effect' ? result.key : undefined));
}

export const duplicateFacts = {
  repeatedWrite: aboutWrite(({ first, second }, history) => {
    const event = quoteBlank(history.event);
    const { table } = second.change;
    const write = nameWithSource(second.statement.operation);
    const { actor } = second.attempt;
    return first.attempt.actor === actor
      ? {
          en: `${actor} handled ${event} twice, and committed a write to ${table} both times: ${write}`,
          ru: `${actor} обработал ${event} дважды и оба раза закоммитил запись в ${table}: ${write}`,
        }
      : {
          en: `${first.attempt.actor} and ${actor} both handled ${event}, and both committed a write to ${table}: ${write}`,
          ru: `${first.attempt.actor} и ${actor} оба обработали ${event} и оба закоммитили запись в ${table}: ${write}`,
        };
  }),

  /** Any of these statements may be a check that comes too late, or one that does not work. */
  mayCheck: aboutWrite(({ statements }) =>
    statements.some(
      (traced) => hasPhrase(sqlOf(traced), 'select|conflict') || readsRows(traced) || traced.operation.error,
    ),
  ),

  skippedInsert: aboutWrite(({ second }, history) => {
    const skipped = second.attempt.operations.find(
      (traced) => rowCount(traced) === 0 && hasPhrase(sqlOf(traced), 'conflict') && history.carriesEvent(traced),
    );
    if (!skipped) return false;
    const name = nameWithSource(skipped.operation);
    return {
      en: `In the second attempt, ${name} inserted no row, but that did not stop the write`,
      ru: `Во второй попытке ${name} не вставил строку, но записи это не помешало`,
    };
  }),

  checkedBeforeCommit: aboutWrite(({ first, second, statements }, history) => {
    const check = statements.findLast(
      (traced) => traced.sentAt <= second.statement.sentAt && readsRows(traced) && history.carriesEvent(traced),
    );
    if (!check || first.attempt.actor === second.attempt.actor || check.sentAt >= first.commit.endedAt) return false;
    const name = nameWithSource(check.operation);
    return {
      en: `${second.attempt.actor} sent ${name} before ${first.attempt.actor} committed`,
      ru: `${second.attempt.actor} отправил ${name} раньше, чем ${first.attempt.actor} закоммитил`,
    };
  }),

  /** The row that the check looks for. Only the second attempt got far enough to insert it. */
  markedLater: aboutWrite(({ second, statements }, history) => {
    const isChecked = (table: string) =>
      statements.some((traced) => readsRows(traced) && history.carriesEvent(traced) && mentionsTable(traced, table));
    const marker = history.changes.find(
      ({ change }) =>
        change.kind === 'insert' &&
        change.table !== second.change.table &&
        history.isEventRow(change) &&
        isChecked(change.table),
    );
    if (!marker || marker.commit.endedAt <= second.commit.endedAt) return false;
    const name = nameWithSource(marker.statement.operation);
    return {
      en: `${name} is committed only after that write, in another transaction`,
      ru: `${name} коммитится только после этой записи, в другой транзакции`,
    };
  }),

  repeatedCallWithNewKey: (history) => {
    const [firstKey, secondKey] = listCallKeys(history);
    if (firstKey === undefined || secondKey === undefined || firstKey === secondKey) return false;
    const { process, harm } = history;
    const event = quoteBlank(history.event);
    return {
      en: `${process.name} called ${harm.effect} twice for ${event}, with the keys ${quoteBlank(firstKey)} and ${quoteBlank(secondKey)}`,
      ru: `${process.name} дважды вызвал ${harm.effect} для ${event}, с ключами ${quoteBlank(firstKey)} и ${quoteBlank(secondKey)}`,
    };
  },
} satisfies Record<string, Fact>;
