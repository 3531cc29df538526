// Facts from the headers of PostgreSQL 19 and from Emscripten, with 32-bit pointers. A patch release rarely changes them.

/** The offsets of struct fields. */
export const offsets = {
  HASHHDR: { isfixed: 828 },
  HTAB: { hctl: 0, alloc: 20, tabname: 32 },
  Latch: { owner_pid: 12 },
  PGPROC: { pid: 12, myProcLocks: 420 },
  PGShmemHeader: { totalsize: 8, content_offset: 12 },
  PgBackendStatus: { st_procpid: 4, st_backendType: 8 },
  PredXactListData: { activeList: 8, OldCommittedSxact: 56 },
  RWConflictData: { outLink: 0, inLink: 8, sxactOut: 16, sxactIn: 20 },
  SERIALIZABLEXACT: {
    procNumber: 0,
    localTransactionId: 4,
    prepareSeqNo: 8,
    SeqNo: 24,
    outConflicts: 32,
    inConflicts: 40,
    xactLink: 64,
    flags: 108,
    pid: 112,
  },
  ShmemAllocatorData: { free_offset: 0 },
  TransamVariablesData: { nextXid: 8 },
  shmid_ds: { shm_segsz: 36 },
  timeout_params: { indicator: 5, start_time: 16 },
} as const;

/** Values of `BackendType`. */
export const backendTypes = { client: 1, standalone: 8, checkpointer: 11 } as const;

/** `getpid()` always returns this. */
export const emscriptenPid = 42;

/** PGlite's `STACK_SIZE`. */
export const stackBytes = 8 * 1024 * 1024;
