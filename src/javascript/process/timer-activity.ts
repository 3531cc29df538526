// A program that polls always has another timer, so a run must decide when to stop the clock. A timer is idle once it has
// fired a few times in a row while nothing changed. An idle timer still fires whenever the clock passes it, but the clock
// no longer moves for its sake.

import { limits } from '../../common/base/limits.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import { digest } from '../instance/input-history.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';

/** Digests of the rows, records and external calls. */
export interface StoredData {
  readonly exact: string;
  /** Does not change if a heartbeat only moves a timestamp. */
  readonly withoutTimes: string;
}

/** See `limits.modules.timers`. */
export interface Firings {
  silent: number;
  idle: number;
  total: number;
}

const noFirings: Readonly<Firings> = { silent: 0, idle: 0, total: 0 };

/** The OIDs of `timestamp` and `timestamptz`. */
const timestampTypes = [1114, 1184];

export function digestStoredData({ databases, partitions, ledger }: WorldState): StoredData {
  const tables = [...databases.values()].flatMap((database) => [...database.values()]);
  const counts = [ledger.length, [...partitions.values()].flat().map(({ end }) => end)];
  const digestRows = (masksTimes: boolean) => {
    const rowsByTable = tables.map((table) => {
      const isMasked = (index: number) => masksTimes && timestampTypes.includes(table.info.types?.[index] ?? 0);
      return [...table.rows()]
        .map(({ values }) => JSON.stringify(values.map((value, index) => (isMasked(index) ? value !== null : value))))
        .sort();
    });
    return digest([counts, rowsByTable]);
  };
  return { exact: digestRows(false), withoutTimes: digestRows(true) };
}

/** Counts the firings of one process's timers, by the code that sets them. */
export class TimerActivity {
  /** The origins of the timers that have led to a write since the clock last moved. */
  readonly #writers = new Set<string>();
  /** Whether a fault has hit the process since the clock last moved. A retry may follow. */
  hadFault = false;
  /** How often the clock has moved for a timeout of PostgreSQL. */
  timeoutStops = 0;
  readonly #counts = new Map<string, Firings & { isHeartbeat: boolean }>();
  #data: StoredData | null = null;

  get fingerprint(): unknown {
    if (this.#counts.size === 0) return [this.#data, this.timeoutStops];
    return [[...this.#counts.values()], [...this.#writers], this.#data, this.hadFault, this.timeoutStops];
  }

  /** A schedule and its replay review the timers at different points, so what follows them starts afresh. */
  reset(): void {
    this.#counts.clear();
    this.#writers.clear();
    this.#data = null;
    this.timeoutStops = 0;
  }

  countFiring({ origin }: VirtualTimer): void {
    if (origin === null) return;
    // The fingerprint has omitted it until now.
    if (this.#counts.size === 0) this.hadFault = false;
    const counts = this.#counts.get(origin) ?? { ...noFirings, isHeartbeat: false };
    counts.silent++;
    this.#counts.set(origin, counts);
  }

  /** Call it for each operation that a timer has led to. */
  countOperation(origin: string, hasWritten: boolean): void {
    const counts = this.#counts.get(origin);
    if (hasWritten) this.#writers.add(origin);
    if (!counts || counts.silent === 0) return;
    counts.silent = 0;
    counts.idle++;
    counts.total++;
  }

  /** Call it before the clock moves, and before asking about a timer. */
  review(data: StoredData): void {
    const hasChanged = data.withoutTimes !== this.#data?.withoutTimes;
    const hasBeaten = !hasChanged && data.exact !== this.#data?.exact;
    for (const [origin, counts] of this.#counts) {
      if (hasChanged || this.hadFault) Object.assign(counts, { silent: 0, idle: 0 });
      counts.isHeartbeat ||= hasBeaten && this.#writers.has(origin);
    }
    this.#data = data;
    this.#writers.clear();
    this.hadFault = false;
  }

  isActive(timer: VirtualTimer, max: Readonly<Firings>): boolean {
    const { silent, idle, total } = this.#counts.get(timer.origin ?? '') ?? noFirings;
    return movesClock(timer) && silent < max.silent && idle < max.idle && total < max.total;
  }

  hasSentOperation({ origin }: VirtualTimer): boolean {
    return (this.#counts.get(origin ?? '')?.total ?? 0) > 0;
  }

  /** The clock must not jump over a heartbeat, or a lease would expire without any fault. */
  isHeartbeat({ origin }: Pick<VirtualTimer, 'origin'>): boolean {
    return this.#counts.get(origin ?? '')?.isHeartbeat ?? false;
  }
}

export function movesClock({ origin, delay }: VirtualTimer): boolean {
  return origin !== null && delay <= limits.modules.timerMilliseconds;
}
