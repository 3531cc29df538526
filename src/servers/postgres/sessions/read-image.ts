import { present } from '../../../common/base/assert.js';
import type { Row } from '../../../common/model/sql.js';
import type { CaptureReader } from '../changes/capture-reader.js';
import { captureColumns } from '../changes/row-changes.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { DatabaseState } from '../pglite/database-state.js';
import { holdsTransactionIds } from '../server-ids.js';
import { toAdvisoryLock } from './lock-request.js';
import type { OpenTransaction } from './open-transaction.js';
import { readRowLocks } from './read-row-locks.js';
import { parseSettings, type SessionSettings } from './session-settings.js';
import type { DatabaseFacts } from './table-facts.js';
import { accessShare, firstStrongMode, firstUserOid, parseTableLocks } from './table-locks.js';
import type { AdvisoryLock, TableLock, TransactionImage } from './transaction-image.js';

export interface ImageSource {
  readonly backend: Backend;
  readonly identity: BackendIdentity;
  readonly captureReader: CaptureReader;
  readonly facts: DatabaseFacts;
  readonly state: DatabaseState;
  readonly settings: SessionSettings;
}

export function emptyImage({ savepoints }: OpenTransaction, aborted: boolean): TransactionImage {
  const levels = Array.from({ length: savepoints.length + 1 }, () => ({ changes: [], locks: [] }));
  return { levels, advisory: [], settings: [], readOnly: false, aborted };
}

/**
 * Reads the image of the backend's open transaction, and leaves that open in the server role. Updates
 * `transaction.tableLocks`, and sets `transaction.canOnlyEnd` if it finds state that an image cannot restore.
 */
export function readImage(source: ImageSource, transaction: OpenTransaction, aborted: boolean): TransactionImage {
  const { backend, identity, captureReader, facts } = source;
  const { results } = backend.script(
    `${identity.asServerSql()};
     SELECT ${captureColumns}, xmin FROM inbox_sim.capture ORDER BY seq;
     SELECT locktype, relation, mode, classid, objid, objsubid FROM pg_catalog.pg_lock_status()
     WHERE pid = pg_catalog.pg_backend_pid() AND granted
       AND (locktype = 'advisory' OR relation >= ${firstUserOid});
     SELECT pg_catalog.current_setting('transaction_read_only'),
       EXISTS (SELECT FROM pg_catalog.pg_cursor() WHERE name <> '')
     ${transaction.changesSettings ? `; ${source.settings.readSql()}` : ''}`,
  );
  const [, changed, locks, flags, settings] = results;
  const rows = captureReader.unreported(present(changed, 'changes').rows);
  const [readOnly, cursors] = present(flags?.rows[0], 'state');
  const held = present(locks, 'locks').rows;
  const advisory = held.filter(([type]) => type === 'advisory').map(parseAdvisoryLock);
  const hasSavepoints = transaction.savepoints.length > 0;
  // PostgreSQL does not show which savepoint these belong to, so a later ROLLBACK TO could not undo them correctly.
  const isLevelUnknown = hasSavepoints && (readOnly === 'on' || advisory.length > 0 || transaction.changesSettings);
  const locked = parseTableLocks(
    held.flatMap(([type, oid, mode]) => (type === 'relation' ? [[oid ?? '', mode ?? '']] : [])),
    facts,
  );
  // Unparking does not retake weak table locks, such as those of reads, so keep the ones recorded earlier.
  const isNoLongerListed = (lock: TableLock) =>
    !locked.some(({ table, mode }) => table === lock.table && mode === lock.mode);
  transaction.tableLocks = [...transaction.tableLocks.filter(isNoLongerListed), ...locked];
  const isStrong = locked.some(({ mode }) => mode >= firstStrongMode);
  if (cursors === 't' || isLevelUnknown || (isStrong && hasSavepoints) || hasUnrestorableChanges(rows, source))
    transaction.canOnlyEnd = true;
  const written = new Set(locked.flatMap(({ table, mode }) => (mode > accessShare ? [table] : [])));
  const tables = [...written].flatMap((name) => facts.byName.get(name) ?? []);
  const rowLocks = readRowLocks(backend, tables, transaction);
  return {
    levels: Array.from({ length: transaction.savepoints.length + 1 }, (_, level) => ({
      changes: rows.filter((row) => transaction.levelOf(Number(row[6])) === level),
      locks: rowLocks.filter((lock) => transaction.levelOf(lock.xid) === level).map(({ xid: _xid, ...lock }) => lock),
    })),
    advisory,
    settings: parseSettings(settings?.rows ?? []),
    readOnly: readOnly === 'on',
    aborted,
  };
}

/** Rewriting rows cannot restore a TRUNCATE, nor a column that stores transaction ids. */
function hasUnrestorableChanges(changes: readonly Row[], { state }: ImageSource): boolean {
  return changes.some(
    ([, , relation, kind]) => kind === 'TRUNCATE' || holdsTransactionIds(state.columnTypes.get(relation ?? '') ?? []),
  );
}

function parseAdvisoryLock([, , mode, high, low, kind]: Row): AdvisoryLock {
  return toAdvisoryLock(Number(high), Number(low), Number(kind), mode === 'ShareLock' ? 5 : 7);
}
