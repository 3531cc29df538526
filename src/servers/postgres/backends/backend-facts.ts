import { offsets } from './c-definitions.ts';
import type { Memory } from './memory.ts';

const lockPartitions = 16;
const listHeadBytes = 8;
const isolationLevels = { repeatableRead: 2, serializable: 3 };

/** What can be learned about an idle backend without a query, which would take a snapshot. */
export interface BackendFacts {
  readonly isInTransaction: boolean;
  /** False if it has only the weak table locks of reads and writes, which PostgreSQL keeps outside the lock table. */
  readonly ownsLockTableEntries: boolean;
  /** Whether it is in a REPEATABLE READ or SERIALIZABLE transaction that has not been aborted as a whole. */
  readonly keepsSnapshot: boolean;
  readonly isSerializable: boolean;
  readonly settingCount: number;
}

export const idleFacts: BackendFacts = {
  isInTransaction: false,
  ownsLockTableEntries: false,
  keepsSnapshot: false,
  isSerializable: false,
  settingCount: 0,
};

/** Reads the facts of the current backend. */
export function readFacts(memory: Memory): BackendFacts {
  const isInTransaction = memory.call('IsTransactionBlock') !== 0;
  const isAborted = memory.call('IsAbortedTransactionBlockState') !== 0;
  const isUsable = isInTransaction && (!isAborted || memory.call('GetCurrentTransactionNestLevel') > 1);
  const level = isUsable ? memory.get('XactIsoLevel') : 0;
  return {
    isInTransaction,
    ownsLockTableEntries: ownsLockTableEntries(memory),
    keepsSnapshot: level >= isolationLevels.repeatableRead,
    isSerializable: level === isolationLevels.serializable,
    settingCount: memory.call('hash_get_num_entries', memory.get('guc_hashtab')),
  };
}

/** Checks the lists in `MyProc->myProcLocks`. An empty list points to itself. */
function ownsLockTableEntries(memory: Memory): boolean {
  const firstListHead = memory.get('MyProc') + offsets.PGPROC.myProcLocks;
  for (let partition = 0; partition < lockPartitions; partition++) {
    const listHead = firstListHead + partition * listHeadBytes;
    if (memory.read(listHead) !== listHead) return true;
  }
  return false;
}
