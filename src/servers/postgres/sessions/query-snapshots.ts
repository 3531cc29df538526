import type { BackendMemory } from '../pglite/backend-memory.js';

/** A query that a statement started: the statement itself, or a query of a function, trigger or foreign key check. */
export interface StartedQuery {
  readonly text: string;
  readonly snapshot: Snapshot;
}

/** Hides the transactions in `running`, and those from `xmax` on. */
interface Snapshot {
  readonly xmin: number;
  readonly xmax: number;
  readonly running: readonly number[];
}

/** Emscripten's `addFunction`, which returns a C pointer to a JavaScript function. */
type AddFunction = (callback: (...values: number[]) => unknown, signature: string) => number;

/** Offsets in `QueryDesc`, `SnapshotData` and `ProcArrayStruct`. */
const queryDesc = { sourceText: 8, snapshot: 12 };
const snapshotData = { xmin: 4, xmax: 8, xip: 12, xcnt: 16, subxcnt: 24, suboverflowed: 28 };
const procArray = { replicationSlotXmin: 28 };

/** `procArray` is not exported, so it is found by its distance from a structure that is. */
const procArrayDistanceSql = `SELECT p.off - t.off FROM pg_catalog.pg_shmem_allocations p, pg_catalog.pg_shmem_allocations t
  WHERE p.name = 'Proc Array' AND t.name = 'TransamVariables'`;

/**
 * Records the snapshot of each query that a statement starts, and gives the same snapshots to its retry. The queries
 * after the wait are not in the record, so they take new snapshots, as they do on a server.
 */
export class QuerySnapshots {
  #hooks: Readonly<Record<string, number>> | null = null;
  #onStart: ((query: number) => void) | null = null;
  #plannerDepth = 0;
  #procArray: number | null = null;

  constructor(
    readonly memory: BackendMemory,
    readonly addFunction: AddFunction,
  ) {}

  /** Runs `statement`, whose first queries get the snapshots of `earlier`. Returns all the queries that it started. */
  replay<T>(earlier: readonly StartedQuery[], statement: () => T): { value: T; queries: StartedQuery[] } {
    const { memory } = this;
    const queries: StartedQuery[] = [];
    this.#onStart = (query) => {
      const at = memory.read(query + queryDesc.snapshot);
      const recorded = earlier[queries.length]?.snapshot;
      if (recorded) this.#write(at, recorded);
      const text = memory.readString(memory.read(query + queryDesc.sourceText));
      queries.push({ text, snapshot: recorded ?? this.#read(at) });
    };
    this.#hooks ??= this.#createHooks();
    const replaced = Object.keys(this.#hooks).map((name) => [name, memory.variable(name)] as const);
    for (const [name, hook] of Object.entries(this.#hooks)) memory.write(memory.address(name), hook);
    try {
      return { value: statement(), queries };
    } finally {
      for (const [name, hook] of replaced) memory.write(memory.address(name), hook);
    }
  }

  /** Call this before {@link retain}. `queryNumber` must run SQL in the server role. */
  locateProcArray(queryNumber: (text: string) => number): void {
    this.#procArray ??= this.memory.variable('TransamVariables') + queryNumber(procArrayDistanceSql);
  }

  /** Stops PostgreSQL from pruning the row versions that `queries` see, as a replication slot would. */
  retain(queries: readonly StartedQuery[]): void {
    if (this.#procArray === null) return;
    const xmin = queries.reduce((least, { snapshot }) => Math.min(least, snapshot.xmin), Number.POSITIVE_INFINITY);
    this.memory.write(this.#procArray + procArray.replicationSlotXmin, queries.length === 0 ? 0 : xmin);
  }

  #createHooks(): Record<string, number> {
    const start = (query: number, flags: number) => {
      // The planner may run functions too, but only if the plan is not cached, so a retry would count differently.
      if (this.#plannerDepth === 0) this.#onStart?.(query);
      this.memory.call('standard_ExecutorStart', query, flags);
    };
    const plan = (...values: number[]) => {
      this.#plannerDepth++;
      try {
        return this.memory.call('standard_planner', ...values);
      } finally {
        this.#plannerDepth--;
      }
    };
    return Object.fromEntries([
      ['ExecutorStart_hook', this.addFunction(start, 'vii')],
      ['planner_hook', this.addFunction(plan, 'iiiii')],
    ]);
  }

  #read(at: number): Snapshot {
    const { memory } = this;
    const [xmin, xmax] = [memory.read(at + snapshotData.xmin), memory.read(at + snapshotData.xmax)];
    const running: number[] = [];
    // The snapshot's own list of subtransactions may have overflowed.
    for (let xid = xmin; xid < xmax; xid++) if (memory.call('XidInMVCCSnapshot', xid, at)) running.push(xid);
    return { xmin, xmax, running };
  }

  #write(at: number, { xmin, xmax, running }: Snapshot): void {
    const { memory } = this;
    memory.write(at + snapshotData.xmin, xmin);
    memory.write(at + snapshotData.xmax, xmax);
    memory.write(at + snapshotData.xip, memory.allocateArray(running));
    memory.write(at + snapshotData.xcnt, running.length);
    memory.write(at + snapshotData.subxcnt, 0);
    memory.view.setUint8(at + snapshotData.suboverflowed, 0);
  }
}

/** Whether a retry began with the same queries as the attempt before it. */
export function startsWithQueries(queries: readonly StartedQuery[], earlier: readonly StartedQuery[]): boolean {
  return earlier.every(({ text }, index) => queries[index]?.text === text);
}
