import type { BackendMemory } from '../pglite/backend-memory.js';

/** PostgreSQL's `LOCKTAG` of a lock, and the mode in which the backend holds or requests it. */
export interface LockTag {
  /** `LockTagType`; see {@link lockKinds}. */
  readonly kind: number;
  /** The meaning of the fields depends on `kind`. For a transaction lock, the first is the transaction id. */
  readonly fields: readonly [number, number, number, number];
  /** `LOCKMODE`, from 1 (AccessShareLock) to 8 (AccessExclusiveLock). */
  readonly mode: number;
}

/** The values of `LockTagType` that this folder handles. */
export const lockKinds = { relation: 0, tuple: 4, transaction: 5, advisory: 10 } as const;

export const lockModes = [1, 2, 3, 4, 5, 6, 7, 8];

/** `PGPROC.myProcLocks` is an array of circular lists, one for each partition of the lock table. */
const myProcLocks = { offset: 148, length: 16, entryBytes: 8 };
/** Offsets in `PROCLOCK` and `dlist_node`. */
const procLock = { myLock: 0, holdMask: 12, procLink: 28 };
const listNode = { next: 4 };

export function readLockTag(memory: BackendMemory, lock: number, mode: number): LockTag {
  const [first = 0, second = 0, third = 0] = memory.readArray(lock, 3);
  const { view } = memory;
  return { kind: view.getUint8(lock + 14), fields: [first, second, third, view.getUint16(lock + 12, true)], mode };
}

/** Lists the backend's locks in the middle of a statement. Weak table locks may be missing: they use a fast path. */
export function readHeldLocks(memory: BackendMemory): LockTag[] {
  const held: LockTag[] = [];
  for (let partition = 0; partition < myProcLocks.length; partition++) {
    const head = memory.variable('MyProc') + myProcLocks.offset + partition * myProcLocks.entryBytes;
    for (let link = memory.read(head + listNode.next); link !== head; link = memory.read(link + listNode.next)) {
      const at = link - procLock.procLink;
      const modes = lockModes.filter((mode) => memory.read(at + procLock.holdMask) & (1 << mode));
      held.push(...modes.map((mode) => readLockTag(memory, memory.read(at + procLock.myLock), mode)));
    }
  }
  return held;
}
