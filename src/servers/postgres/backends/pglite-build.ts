// What this module must know about the pinned PGlite build, and cannot read from its exports. README.md explains how to
// find each value in another build.

import { EngineBroken } from '../database.ts';

export const pgliteBuild = {
  version: '0.5.17',
  wasmBytes: 9_118_807,
  /** The function index of `kill()`. */
  killFunction: 13_505,
  /** The C function pointer to `InvalidateSystemCaches()`. */
  invalidateCachesPointer: 1545,
  /** All memory below this address is constant. The C globals follow it, and then the stack. */
  globalsStart: 2_580_000,
  stackBytes: 8 * 1024 * 1024,
} as const;

/** The addresses of C variables that are not exported. */
export const privateVariables = {
  my_wait_event_info: 2_615_760,
  PredXact: 2_812_568,
  deadlock_state: 2_812_656,
  got_deadlock_timeout: 2_812_660,
  MyBEEntry: 2_813_056,
  guc_hashtab: 2_887_264,
} as const;

/** The offsets of struct fields. */
export const offsets = {
  Latch: { owner_pid: 12 },
  PGPROC: { pid: 44, myProcLocks: 148 },
  PGShmemHeader: { freeoffset: 12 },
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
  TransamVariablesData: { nextXid: 8 },
  shmid_ds: { shm_segsz: 36 },
} as const;

/** Values of `BackendType`. */
export const backendTypes = { client: 1, standalone: 8, checkpointer: 11 } as const;

/** `getpid()` always returns this. */
export const emscriptenPid = 42;

/** @throws EngineBroken unless `condition` is true. */
export function assume(condition: unknown, assumption: string): asserts condition {
  if (!condition) throw new EngineBroken(falseAssumptionMessage(assumption));
}

export function falseAssumptionMessage(assumption: string): string {
  return (
    `inbox-sim needs PGlite ${pgliteBuild.version}. This assumption about it is false: ${assumption}. ` +
    'See src/servers/postgres/backends/README.md'
  );
}
