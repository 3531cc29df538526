import type { LogRecord } from '../../../common/model/record.js';
import type { InjectedErrorOf } from '../errors.js';
import type { RecordBatch } from '../protocol/record-batch.js';
import { toLogRecord } from '../protocol/record-text.js';

/** Selects either the records with one event id or all records for one topic. The other field is null. */
interface OutageTarget {
  readonly event: string | null;
  readonly topic: string | null;
}

export type EventIdReader = (record: LogRecord) => string | null;

/** Whether the broker is down, and which records it rejects. */
export class Outages {
  /** While this is set, the broker neither applies nor answers new requests. */
  isDown = false;
  readonly #refusals = new Map<string, InjectedErrorOf<'produce'>>();

  constructor(readonly eventIdOf: EventIdReader) {}

  refuse(target: OutageTarget, error: InjectedErrorOf<'produce'>): void {
    this.#refusals.set(keyOf(target), error);
  }

  accept(target: OutageTarget): void {
    this.#refusals.delete(keyOf(target));
  }

  /** The error for a batch; null if the broker accepts it. One rejected event fails its whole batch. */
  findInjectedError(topic: string, partition: number, batch: RecordBatch): InjectedErrorOf<'produce'> | null {
    if (this.#refusals.size === 0) return null;
    for (const record of batch.records) {
      const event = this.eventIdOf(toLogRecord(topic, partition, batch, record));
      const error = this.#refusals.get(keyOf({ event, topic: null }));
      if (error) return error;
    }
    return this.#refusals.get(keyOf({ event: null, topic })) ?? null;
  }

  fingerprint(): unknown {
    return [this.isDown, Object.fromEntries(this.#refusals)];
  }
}

function keyOf({ event, topic }: OutageTarget): string {
  return JSON.stringify([event, topic]);
}
