// Operations take no virtual time, so a poller that never sleeps would never let a run end. Once it only repeats itself,
// its next statement stays pending until the data or the time changes. The program cannot tell that from a slow query.

import { limits } from '../../common/base/limits.ts';
import type { SentSql } from '../../common/model/sql.ts';
import type { ServerCall } from '../../simulator/engine/operations/server-call.ts';
import { SqlCall } from '../../simulator/engine/operations/sql-call.ts';
import type { ProcessWorld } from '../../simulator/engine/participants/process-ports.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';

/** Counts the statements that one process repeats with the same parameters and result, while nothing new happens. */
export class BusyLoopDetector {
  readonly world: ProcessWorld;
  /** See `ExplorableModule.busySites`. */
  readonly busySites: Set<number>;
  readonly #statements = new Map<string, { readonly result: string; repeats: number }>();
  #clock = 0;
  /** The sum of all `repeats`. */
  #totalRepeats = 0;

  constructor(world: ProcessWorld, busySites: Set<number>) {
    this.world = world;
    this.busySites = busySites;
  }

  get fingerprint(): unknown {
    return this.busySites.size > 0 && this.#clock === this.world.now() ? [...this.#statements] : [];
  }

  wake(): void {
    this.#statements.clear();
    this.#totalRepeats = 0;
  }

  observe(event: OperationDone): void {
    const { sql, fault } = event;
    const isNews = !sql || fault !== null || this.#hasChangedData(event);
    if (isNews || this.#clock !== this.world.now()) this.wake();
    this.#clock = this.world.now();
    if (isNews) return;
    const key = toKey(sql);
    const result = JSON.stringify([event.result, event.error?.code]);
    const known = this.#statements.get(key);
    this.#totalRepeats = known?.result === result ? this.#totalRepeats + 1 : 0;
    if (known?.result === result) known.repeats++;
    else {
      for (const other of this.#statements.values()) other.repeats = 0;
      this.#statements.set(key, { result, repeats: 0 });
    }
  }

  /** Whether the call should wait. One inside a transaction never does, because it may hold locks. */
  holdsBack(call: ServerCall, site = 0): boolean {
    if (this.#statements.size === 0 || this.#clock !== this.world.now()) return false;
    if (!(call instanceof SqlCall) || !call.isAutocommit) return false;
    const { repeats = 0 } = this.#statements.get(toKey(call.sql)) ?? {};
    if (repeats === 0) return false;
    const { search, run } = limits.modules.busyLoop.repeats;
    if (this.#totalRepeats >= (this.world.modules?.isSearching ? search : run)) this.busySites.add(site);
    return this.busySites.has(site);
  }

  /** An operation follows its commit in the trace. */
  #hasChangedData(operation: OperationDone): boolean {
    const { events } = this.world.recorder;
    for (let index = events.lastIndexOf(operation) - 1; ; index--) {
      const event = events[index];
      if (!event || event.kind === 'operation') return false;
      if (isProgress(event)) return true;
    }
  }
}

function toKey({ text, values }: SentSql): string {
  return JSON.stringify([text, values]);
}
