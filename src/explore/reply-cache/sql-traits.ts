import { mentionsListen } from '../../servers/postgres/notifications.ts';
import { readsTransactionHistory, usesTransactionIds } from '../../servers/postgres/sql/transaction-ids.ts';
import { buildDefinitions } from '../../simulator/engine/world/databases.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { SqlTraits } from './server-state.ts';

/** Handler code is not SQL, so these match words anywhere. A false match only makes the search slower. */
const sessionObservers = /\b(?:currval|lastval|pg_(?:locks|lock_status|\w*blocking_pids|backend_pid|stat_\w+))\b/i;
/** A sequence with CACHE above 1 reserves values for each session. */
const cachedSequence = /\bcache\s+(?!1\b)\d/i;
const generatorCall = /(?:uuid|seeded_)\w*\s*\(/i;
const counterReader = /xid|xact_(?:id|status)|xmin|xmax|snapshot|last_value|pg_sequence|materialized/i;
const sharedRowLock = /\b(?:share|references|exclude)\b/i;
const tableLock = /\b(?:lock|truncate)\s/i;
/** `xmax = 0` tells an upsert whether it has inserted its row, whatever the ids are. */
const insertTest = /\bxmax(?:\s*::\s*\w+)*\s*(?:=|<>|!=|>)\s*(?:0\b|'0')/gi;

export function findSqlTraits(scenario: Scenario): SqlTraits {
  const queries = scenario.branches.flatMap(({ customInvariants }) => customInvariants.map(({ sql }) => sql));
  const texts = [...listSqlByDatabase(scenario), ...queries];
  const sql = texts.join('\n');
  const idReaders = texts.map((text) => text.replace(insertTest, 'true')).filter(usesTransactionIds);
  const observesSessions = sessionObservers.test(sql) || cachedSequence.test(sql);
  const locksTables = tableLock.test(sql);
  return {
    observesSessions,
    locksTables,
    sharesRows: sharedRowLock.test(sql),
    listens: mentionsListen(sql),
    generatesValues: generatorCall.test(sql),
    checksOnlyRows: !observesSessions && !locksTables && !counterReader.test(sql) && !/advisory/i.test(queries.join()),
    ...(idReaders.length > 0 && { transactionIds: idReaders.some(readsTransactionHistory) ? 'history' : 'values' }),
  };
}

/**
 * For each database: its definition, the code of its processes and the statements of its actors. The statements of a
 * module are known only as far as it has run.
 */
export function listSqlByDatabase(scenario: Scenario): string[] {
  const { processes, actors, branches } = scenario;
  const statements = branches.flatMap(({ steps }) => steps.filter((step) => step.action === 'sql'));
  return (buildDefinitions(scenario, undefined) ?? []).map(([database, definition]) => {
    const code = processes
      .filter((process) => process.database === database)
      .flatMap(({ programOptions, module }) => (module ? [...module.statements] : programOptions.code));
    const steps = statements.filter(({ actor, session }) =>
      actors.some(({ name, sessions }) => name === actor && sessions[session] === database),
    );
    return [definition, ...code, ...steps.map(({ statement }) => statement.text)].join('\n');
  });
}
