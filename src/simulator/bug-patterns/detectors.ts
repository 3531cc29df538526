// Detects common history consumer bugs in a single delivery.

import { isApplied } from '../../common/model/names.ts';
import { closesSession, parseRowCount, uniqueViolation } from '../../common/model/sql.ts';
import { codeTokens, isString } from '../../servers/postgres/sql/code.ts';
import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import type { OperationDone } from '../trace/event.ts';
import { isSameValue } from '../trace/values/value-type.ts';
import type { Delivery } from './deliveries.ts';

export type DeliveryBug =
  | 'offset-as-key'
  | 'ticket-as-key'
  | 'other-key'
  | 'other-connection'
  | 'stray-rollback'
  | 'no-inbox'
  | 'two-transactions'
  | 'row-before-marker'
  | 'commit-after-error'
  | 'deletes-row'
  | 'select-then-insert'
  | 'no-rows-is-error'
  | 'duplicate-is-error'
  | 'saves-duplicate'
  | 'overwrites-duplicate'
  | 'applied-for-duplicate'
  | 'any-constraint'
  | 'swallowed-error'
  | 'applied-after-failed-commit'
  | 'answer-before-commit'
  | 'transaction-left-open'
  | 'exits-on-error'
  | 'exits-on-invalid'
  | 'accepts-invalid'
  | 'no-reconnect'
  | 'memory-decides'
  | 'other-duplicate-test'
  | 'nothing-stored';

type Detection = DeliveryBug | null;

const constraintViolationClass = '23';
const foreignKeyViolation = '23503';

/** Root causes are listed before their symptoms, because only the first match is reported for a delivery. */
const detectors = [
  detectWrongKey,
  detectWrongConnection,
  detectTransactionBug,
  detectMishandledDuplicate,
  detectIgnoredFailure,
  detectRepeatedWork,
  detectStrayRollback,
  detectOpenTransaction,
  detectNoRecovery,
  detectNothingStored,
];

/** Finds the bug that a delivery shows, if any. `previous` is the preceding delivery to the same process. */
export function detectBug(delivery: Delivery, previous: Delivery | undefined): Detection {
  if (delivery.isInvalid) return detectMishandledInvalid(delivery) ?? detectOpenTransaction(delivery);
  if (delivery.record.event === null) return null;
  return detectors.map((detect) => detect(delivery, previous)).find((bug) => bug !== null) ?? null;
}

function detectMishandledInvalid({ statements, commits, outcome, hasExited }: Delivery): Detection {
  if (hasExited) return 'exits-on-invalid';
  if (outcome === null || !isApplied(outcome)) {
    return commits.some((rows) => rows.every(({ role }) => role === 'marker')) ? 'two-transactions' : null;
  }
  return outcome === 'already-applied' && statements.some(breaksOtherConstraint) ? 'any-constraint' : 'accepts-invalid';
}

function breaksOtherConstraint({ error }: OperationDone): boolean {
  return error?.code.startsWith(constraintViolationClass) === true && error.code !== uniqueViolation;
}

function detectWrongKey({ record, key, statements, commits }: Delivery): Detection {
  const markers = commits.flat().filter(({ role }) => role === 'marker');
  const storedIds = markers.map(({ event }) => event ?? '');
  const sentValues = statements.flatMap((statement) =>
    statement.name === 'tryInbox' ? statementValues(statement) : [],
  );
  const event = record.event ?? '';
  // A statement may extract the id from a longer value, such as the whole JSON.
  const usesEventId =
    storedIds.length > 0
      ? markers.some((row) => isSameValue(row.eventType, row.event ?? '', event))
      : sentValues.some((value) => value.includes(event));
  const usedKeys = storedIds.length > 0 ? storedIds : sentValues;
  if (usesEventId || usedKeys.length === 0) return null;
  if (key && usedKeys.includes(key)) return 'ticket-as-key';
  const endsWithOffset = new RegExp(`(^|[^a-z0-9])${record.offset}$`, 'i');
  return usedKeys.some((value) => endsWithOffset.test(value)) ? 'offset-as-key' : 'other-key';
}

/** Returns a statement's parameters and string literals, because some drivers inline the parameters. */
function statementValues({ sql }: OperationDone): string[] {
  const literals = codeTokens(sql?.text ?? '').flatMap((token) => (isString(token) ? token.value : []));
  return [...(sql?.values ?? []), ...literals].filter((value) => value != null);
}

/**
 * Detects statements sent on a different connection than the transaction. A session gets a distinct name only while
 * another connection of its program is in a transaction.
 */
function detectWrongConnection({ statements }: Delivery): Detection {
  const sessionsOf = (...names: string[]) =>
    new Set(statements.flatMap(({ name, ofProgram }) => (ofProgram && names.includes(name) ? ofProgram.session : [])));
  const writingSessions = sessionsOf('tryInbox', 'saveHistory');
  const transactionSessions = sessionsOf('begin');
  // A single statement needs no transaction.
  const needsTransaction = sessionsOf('saveHistory').size > 0 && transactionSessions.size > 0;
  const writesOutsideTransaction =
    needsTransaction && [...writingSessions].some((writer) => !transactionSessions.has(writer));
  return writingSessions.size > 1 || writesOutsideTransaction ? 'other-connection' : null;
}

function detectTransactionBug({ statements, commits, outcome, wasStored }: Delivery): Detection {
  const [firstCommit = []] = commits.filter((rows) => rows.length > 0);
  const firstCommitHasOnly = (role: string) => firstCommit.length > 0 && firstCommit.every((row) => row.role === role);
  const save = statements.find(({ name }) => name === 'saveHistory');
  const marker = statements.find(({ name }) => name === 'tryInbox');
  const commit = statements.find(({ name, ofProgram }) => name === 'commit' && !ofProgram?.isPassive);
  if (firstCommitHasOnly('marker')) {
    const hasSaveFailed = save !== undefined && hasFailed(save);
    if (hasSaveFailed && commit && commit.id > save.id) return 'commit-after-error';
    const isCutShort = outcome === null || outcome === 'unknown';
    const isSavedSeparately = save !== undefined && commits.length > 1;
    if (isCutShort || hasSaveFailed || isSavedSeparately) return 'two-transactions';
  }
  if (marker) {
    const isSavedFirst = save !== undefined && save.id < marker.id;
    return firstCommitHasOnly('effect') && !wasStored && isSavedFirst ? 'row-before-marker' : null;
  }
  return firstCommitHasOnly('effect') || save?.error?.code === foreignKeyViolation ? 'no-inbox' : null;
}

/** Whether a check for the inbox row let a duplicate through, which then hit the unique key or was stored again. */
export function reliesOnSelect(delivery: Delivery): boolean {
  const { statements, commits, storedRows } = delivery;
  const marker = statements.findLast(({ name }) => name === 'tryInbox');
  if (!marker) return false;
  const isQueryBeforeMarker = ({ id, name, sql }: OperationDone) =>
    id < marker.id && name === 'sql' && hasPhrase(sql?.text ?? '', 'from');
  const checksBeforeInsert = hasPhrase(marker.sql?.text ?? '', 'not exists') || statements.some(isQueryBeforeMarker);
  return (
    checksBeforeInsert && (findRejectedDuplicate(delivery) !== undefined || (storedRows > 1 && commits.length > 0))
  );
}

/** Any later failure, even of the cleanup, is a reason to answer unknown. So only the last one counts. */
function findRejectedDuplicate({ statements, outcome }: Delivery): OperationDone | undefined {
  const failure = statements.findLast(hasFailed);
  return outcome === 'unknown' && failure && findsExistingKey(failure) ? failure : undefined;
}

function detectMishandledDuplicate(delivery: Delivery): Detection {
  const { statements, outcome } = delivery;
  const marker = statements.findLast(({ name }) => name === 'tryInbox');
  if (!marker) return null;
  if (reliesOnSelect(delivery)) return 'select-then-insert';
  const failure = findRejectedDuplicate(delivery);
  if (failure) return failure === marker ? 'duplicate-is-error' : 'saves-duplicate';
  const insertedNoRow = marker.result?.kind === 'sql' && parseRowCount(marker.result.tag) === 0;
  return insertedNoRow && outcome === 'unknown' && !statements.some(hasFailed) ? 'no-rows-is-error' : null;
}

function detectIgnoredFailure({ statements, outcome, storedRows }: Delivery): Detection {
  if (outcome === null || !isApplied(outcome)) return null;
  // A conflict on the inbox key is a result, like the empty result of ON CONFLICT DO NOTHING.
  const findsMarker = (statement: OperationDone) => statement.name === 'tryInbox' && findsExistingKey(statement);
  const failures = statements.filter(
    (statement) => hasFailed(statement) && statement.name !== 'rollback' && !findsMarker(statement),
  );
  const lastStatement = statements.findLast(({ name }) => name !== 'rollback');
  const hasOnlyFailedCommits = failures.length > 0 && failures.every(({ name }) => name === 'commit');
  if (outcome === 'applied' && hasOnlyFailedCommits) {
    if (storedRows === 0 || lastStatement === failures.at(-1)) return 'applied-after-failed-commit';
  }
  if (storedRows > 0 || failures.length === 0) return null;
  return outcome === 'already-applied' && failures.some(breaksOtherConstraint) ? 'any-constraint' : 'swallowed-error';
}

function detectRepeatedWork({
  wasStored,
  changesRow,
  deletesRow,
  outcome,
  commits,
  storedRows,
  statements,
}: Delivery): Detection {
  if (deletesRow) return 'deletes-row';
  if (wasStored && changesRow) return 'overwrites-duplicate';
  // A concurrent consumer may have stored the event during this delivery.
  const isDuplicate = wasStored || (storedRows > 0 && commits.length === 0);
  if (!isDuplicate || outcome !== 'applied') return null;
  const hasMarkerInsertFailed = statements.findLast(({ name }) => name === 'tryInbox')?.client === 'error';
  const ignoresFault = statements.some(({ fault }) => fault !== null) && (wasStored || hasMarkerInsertFailed);
  return ignoresFault ? 'swallowed-error' : 'applied-for-duplicate';
}

/** After a lost connection, a driver that reconnects may send the ROLLBACK on the new one. That is no bug. */
function detectStrayRollback({ statements, strayRollbackAfter = 0 }: Delivery): Detection {
  const precedingStatements = statements.slice(0, strayRollbackAfter);
  const beginIndex = precedingStatements.findLastIndex(
    (statement) => statement.name === 'begin' && !hasFailed(statement),
  );
  const endsTransaction = (statement: OperationDone) =>
    statement.name === 'commit' || statement.name === 'rollback' || losesConnection(statement);
  return beginIndex >= 0 && !precedingStatements.slice(beginIndex).some(endsTransaction) ? 'stray-rollback' : null;
}

/** The statements alone cannot show an open transaction, because closing the connection ends it too. */
function detectOpenTransaction({ statementsAfterAnswer, outcome, leavesTransactionOpen }: Delivery): Detection {
  const commitsLater = statementsAfterAnswer.some(({ name, ofProgram }) => name === 'commit' && !ofProgram?.isPassive);
  if (outcome === 'applied' && commitsLater) return 'answer-before-commit';
  return leavesTransactionOpen ? 'transaction-left-open' : null;
}

function detectNoRecovery({ statements, outcome, hasExited }: Delivery, previous?: Delivery): Detection {
  if (hasExited && statements.some(hasFailed)) return 'exits-on-error';
  const followsConnectionLoss = previous?.statements.some(losesConnection);
  return followsConnectionLoss && outcome === 'unknown' && statements.length === 0 ? 'no-reconnect' : null;
}

function detectNothingStored({ outcome, storedRows, statements }: Delivery): Detection {
  if (storedRows > 0 || outcome === null || !isApplied(outcome)) return null;
  if (outcome === 'applied') return 'nothing-stored';
  return statements.length === 0 ? 'memory-decides' : 'other-duplicate-test';
}

/** Whether PostgreSQL itself, and not an injected fault, raised a unique violation. */
function findsExistingKey({ error, fault }: OperationDone): boolean {
  return error?.code === uniqueViolation && fault === null;
}

function losesConnection({ client, error }: OperationDone): boolean {
  return client === 'no-reply' || closesSession(error?.code ?? '');
}

function hasFailed({ client }: OperationDone): boolean {
  return client !== 'ok';
}
