import type { OmittedCounts } from '../../serve/messages/serve.en.ts';
import type { ServeLine } from '../../serve/report/serve-line.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';

/** Records, commits and transactions can arrive in bulk, so they share the `flood` quota. */
type Quota = 'flood' | 'other';

/** Where the lines go: a pipe, a file or a terminal. */
export interface LineSink {
  /** The rate limit for output lines. */
  readonly linesPerSecond: number;
  /** The bytes that are written but not yet read. */
  readonly backlog: number;
  /** The backlog at which records and commits (`flood`) and other lines are dropped. See {@link backlogBytes}. */
  readonly maxBacklog?: { readonly flood: number; readonly other: number };
  write(lines: readonly ServeLine[]): void;
}

/** The kind and number of events behind a {@link LineFeed.add} call. Records and commits may arrive in floods. */
export interface LineCategory {
  readonly kind: keyof OmittedCounts;
  readonly count: number;
}

const otherCategory: LineCategory = { kind: 'other', count: 1 };

export function categorizeEvent(portEvent: PortEvent): LineCategory {
  const event = portEvent.kind === 'broker' ? portEvent.event : null;
  if (event?.kind === 'batch-appended') return { kind: 'records', count: event.batch.records.length };
  if (event?.kind === 'offset-committed') return { kind: 'commits', count: 1 };
  if (event?.kind === 'marker-appended' || event?.kind === 'offset-sent') return { kind: 'transactions', count: 0 };
  return event?.kind === 'transaction-ended' && event.cause === 'producer'
    ? { kind: 'transactions', count: 1 }
    : otherCategory;
}

/** By default, record and commit lines are dropped once this much is unread, and other lines at twice this size. */
export const backlogBytes = 1024 * 1024;

/**
 * Rate-limits output so that it cannot slow down the broker or exhaust memory, and reports the dropped lines once a
 * second. Records and commits have a separate limit, so that a flood of them cannot hide a fault.
 */
export class LineFeed {
  private readonly sink: LineSink;
  private readonly describeOmitted: (counts: OmittedCounts) => ServeLine;
  readonly #timer = setInterval(() => this.#nextSecond(), 1000).unref();
  #linesThisSecond = { flood: 0, other: 0 };
  #dropped = { records: 0, commits: 0, transactions: 0, other: 0 };
  #queue: ServeLine[] = [];
  #isStarted = false;

  constructor(sink: LineSink, describeOmitted: (counts: OmittedCounts) => ServeLine) {
    this.sink = sink;
    this.describeOmitted = describeOmitted;
  }

  /** Queues lines for output. `renderLines` is not called if they would be dropped. */
  add(renderLines: () => readonly ServeLine[], { kind, count }: LineCategory = otherCategory): void {
    const quota = kind === 'other' ? 'other' : 'flood';
    if (this.#linesThisSecond[quota] >= this.sink.linesPerSecond || this.#isBlocked(quota)) {
      this.#dropped[kind] += count;
      return;
    }
    const lines = renderLines();
    this.#linesThisSecond[quota] += lines.length;
    this.#enqueue(lines);
  }

  /** Writes `openingLines`, and after it the lines that have been added so far. */
  start(openingLines: readonly ServeLine[]): void {
    this.#isStarted = true;
    this.#queue.unshift(...openingLines);
    this.#flush();
  }

  /** Writes `closingLines` after all other lines, whatever the backlog. */
  finish(closingLines: readonly ServeLine[]): void {
    clearInterval(this.#timer);
    this.#reportDropped();
    this.#queue.push(...closingLines);
    this.#flush();
  }

  #isBlocked(quota: Quota): boolean {
    const { backlog, maxBacklog = { flood: backlogBytes, other: 2 * backlogBytes } } = this.sink;
    return backlog >= maxBacklog[quota];
  }

  /** Batches output into one write per event loop iteration, after the replies to clients. */
  #enqueue(lines: readonly ServeLine[]): void {
    if (this.#queue.length === 0) setImmediate(() => this.#flush());
    this.#queue.push(...lines);
  }

  #flush(): void {
    if (this.#isStarted && this.#queue.length > 0) this.sink.write(this.#queue.splice(0));
  }

  #nextSecond(): void {
    if (!this.#isStarted) return;
    this.#linesThisSecond = { flood: 0, other: 0 };
    if (!this.#isBlocked('flood')) this.#reportDropped();
  }

  #reportDropped(): void {
    if (Object.values(this.#dropped).some((count) => count > 0)) this.#enqueue([this.describeOmitted(this.#dropped)]);
    this.#dropped = { records: 0, commits: 0, transactions: 0, other: 0 };
  }
}
