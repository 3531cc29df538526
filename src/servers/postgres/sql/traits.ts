// What a body of SQL may depend on. The texts may be mixed with inline code, so words match anywhere. A false match only
// costs time.

import { createWordFilter } from './phrases.ts';
import { readsTransactionHistory, usesTransactionIds } from './transaction-ids.ts';

const observesOtherSessions = createWordFilter(
  'currval lastval pg_locks pg_lock_status pg_*blocking_pids pg_backend_pid pg_stat_*',
);
/** A sequence with CACHE above 1 reserves values for each session. */
const cachedSequence = /\bcache\s+(?!1\b)\d/i;
const generatorCall = /(?:uuid|seeded_)\w*\s*\(/i;
const readsCounter = createWordFilter(
  '*xid* *xact_id* *xact_status* *xmin* *xmax* *snapshot* *last_value* pg_sequence* materialized',
);
const sharesRowLocks = createWordFilter('share references exclude');
const tableLock = /\b(?:lock|truncate)\s/i;
/** `xmax = 0` tells an upsert whether it has inserted its row, whatever the ids are. */
const insertTest = /\bxmax(?:\s*::\s*\w+)*\s*(?:=|<>|!=|>)\s*(?:0\b|'0')/gi;

/** Whether a statement or a definition may subscribe to a channel. */
export const mentionsListen = createWordFilter('listen');

export function findTraits(texts: readonly string[]) {
  const sql = texts.join('\n');
  const idReaders = texts.map((text) => text.replace(insertTest, 'true')).filter(usesTransactionIds);
  const observesSessions = observesOtherSessions(sql) || cachedSequence.test(sql);
  const locksTables = tableLock.test(sql);
  const transactionIds: 'history' | 'values' = idReaders.some(readsTransactionHistory) ? 'history' : 'values';
  return {
    observesSessions,
    locksTables,
    sharesRows: sharesRowLocks(sql),
    listens: mentionsListen(sql),
    generatesValues: generatorCall.test(sql),
    checksOnlyRows: !observesSessions && !locksTables && !readsCounter(sql),
    ...(idReaders.length > 0 && { transactionIds }),
  };
}

/**
 * Matches references to server-wide state: transaction ids, snapshots, and server catalogs and functions. Advisory
 * locks are per database. A false positive only costs time.
 */
const serverWidePattern =
  /pg_(?!catalog|(?:try_)?advisory)|txid|\bxid|xmin|xmax|deferrable|current_(?:database|catalog)|information_schema/i;

export function mayUseServerWideState(text: string): boolean {
  return serverWidePattern.test(text);
}

/** The ways to read the clock in SQL or in an expression. Built-in consumers write it to `processed_at`. */
const clockReadPattern =
  /\b(?:now|today|tomorrow|yesterday|age|timeofday|timestamp|extension|processed_at)\b|current_(?:time|date)|localtime|_timestamp|uuid_?(?:v|gen)|timeout|sleep|notification\s+or\b/i;

export function mayReadClock(text: string): boolean {
  return clockReadPattern.test(text);
}
