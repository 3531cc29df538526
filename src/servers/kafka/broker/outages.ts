import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import type { InjectedErrorOf } from '../errors.ts';
import type { RecordBatch } from '../protocol/record-batch.ts';
import { toLogRecord } from '../protocol/record-text.ts';

/** Selects either the records with one event id or all records for one topic. The other field is null. */
interface OutageTarget {
  readonly event: string | null;
  readonly topic: string | null;
}

export type EventIdReader = (record: LogRecord) => string | null;

/** Whether the broker is down, and which records it rejects. */
export class Outages {
  readonly eventIdOf: EventIdReader;
  /** While this is set, the broker neither applies nor answers new requests. */
  isDown = false;
  /** When `Broker.stop` was called; null while the broker runs. */
  downSince: Instant | null = null;
  readonly #rejections = new Map<string, InjectedErrorOf<'produce'>>();
  /** The keys of the rejections that have rejected a batch. */
  readonly #usedRejections = new Set<string>();

  constructor(eventIdOf: EventIdReader) {
    this.eventIdOf = eventIdOf;
  }

  refuse(target: OutageTarget, error: InjectedErrorOf<'produce'>): void {
    this.#rejections.set(keyOf(target), error);
    this.#usedRejections.delete(keyOf(target));
  }

  rejectionOf(target: OutageTarget): InjectedErrorOf<'produce'> | null {
    return this.#rejections.get(keyOf(target)) ?? null;
  }

  /** Whether the latest rejection of exactly this target has rejected a batch. */
  hasRejected(target: OutageTarget): boolean {
    return this.#usedRejections.has(keyOf(target));
  }

  accept(target: OutageTarget): void {
    this.#rejections.delete(keyOf(target));
  }

  /** The error for a batch; null if the broker accepts it. One rejected event fails its whole batch. */
  findInjectedError(topic: string, partition: number, batch: RecordBatch): InjectedErrorOf<'produce'> | null {
    if (this.#rejections.size === 0) return null;
    const events = batch.records.map((record) => this.eventIdOf(toLogRecord(topic, partition, batch, record)));
    const targets = [...events.map((event) => ({ event, topic: null })), { event: null, topic }];
    const matching = targets.filter((target) => this.rejectionOf(target) !== null);
    for (const target of matching) this.#usedRejections.add(keyOf(target));
    return matching[0] ? this.rejectionOf(matching[0]) : null;
  }

  fingerprint(): unknown {
    return [this.isDown, Object.fromEntries(this.#rejections)];
  }
}

function keyOf({ event, topic }: OutageTarget): string {
  return JSON.stringify([event, topic]);
}
