import { assertDefined } from '../../common/base/assert.ts';
import type { Outcome } from '../../common/model/names.ts';
import { type LogRecord, type NewRecord, type PartitionOffset, recordName } from '../../common/model/record.ts';
import { KafkaRejection } from '../../servers/kafka/errors.ts';
import { commitOne } from '../../simulator/engine/operations/consumer-calls.ts';
import type { ConsumedRecord } from '../../simulator/programs/ports.ts';
import { locateError } from '../call-stack.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import type { IncomingRecord } from '../program-types.ts';
import { perform } from './context.ts';

export type HeldRecord = Omit<LogRecord, 'timestamp'>;

function parseValue(text: string | null): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return text;
  }
}

/**
 * The records that a handler has received. A handler may only have buffered a record when it returns, so a record counts
 * as applied once the handler commits an offset that covers it.
 */
export class HeldRecords {
  readonly instance: ProgramInstance;
  #held: { readonly record: HeldRecord; outcome: Outcome; hasFailed?: true }[] = [];

  constructor(instance: ProgramInstance) {
    this.instance = instance;
  }

  get #consumer() {
    return assertDefined(this.instance.process.consumer, 'consumer');
  }

  /** The first record that is neither committed nor given back. */
  get oldest(): HeldRecord | undefined {
    return this.#held.find(({ hasFailed }) => !hasFailed)?.record;
  }

  /** Call it inside the sandbox. */
  deliver(record: ConsumedRecord): IncomingRecord {
    const { topic, partition, offset, key, value, headers } = record;
    this.#held.push({ record, outcome: 'applied' });
    const commitOffset = () => {
      const next = { topic, partition, offset: offset + 1 };
      return perform(this.instance, 'commit offset', next, () => {
        this.concludeUpTo(record);
        return commitOne(this.#consumer, next);
      });
    };
    return {
      topic,
      partition,
      offset,
      key,
      value: parseValue(value),
      text: value,
      headers: Object.fromEntries(headers),
      commitOffset,
    };
  }

  /** A batch can dead-letter any of its records. */
  markDeadLettered(copy: NewRecord): void {
    const { recorder } = this.instance.process.world;
    const event = recorder.eventIdOf(copy);
    const isOriginal = (record: HeldRecord) =>
      record.value === copy.value || (event !== null && recorder.eventIdOf(record) === event);
    const original = this.#held.length === 1 ? this.#held[0] : this.#held.findLast(({ record }) => isOriginal(record));
    if (original) original.outcome = 'rejected';
  }

  finish(record: ConsumedRecord): void {
    const { world, name } = this.instance.process;
    // An earlier failure would make the engine think that the process is stuck on this record.
    if (this.#held.some((entry) => entry.record === record)) world.recorder.lastConcluded.delete(name);
    // With auto-commit, the next poll may commit the record.
    if (this.#consumer.autoCommits) this.concludeUpTo(record);
  }

  /** Makes the consumer fetch the record again. */
  fail(record: ConsumedRecord, error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const location = locateError(error);
    const reason = location ? `${message} (${location})` : message;
    this.#held = this.#held.filter((entry) => entry.record !== record);
    this.#consumer.conclude(record, 'unknown', this.instance.process.unit, { errorFrom: 'other', reason });
    try {
      this.#consumer.seek(record.partition, record.offset, record.topic);
    } catch (seekError) {
      // The partition was reassigned. Its new owner continues from the committed offset.
      if (!(seekError instanceof KafkaRejection)) throw seekError;
    }
  }

  /** Call it when the client of an entry gets the records. */
  holdBatch(records: readonly HeldRecord[]): void {
    const { world, name } = this.instance.process;
    const names = new Set(records.map(recordName));
    const others = this.#held.filter(({ record }) => !names.has(recordName(record)));
    this.#held = [...others, ...records.map((record) => ({ record, outcome: 'applied' as const }))];
    world.recorder.lastConcluded.delete(name);
  }

  /** Call it when that client gives a partition's records back. Work that is under way may still commit them. */
  failFrom({ topic, partition, offset }: PartitionOffset, operation: number | null): void {
    const failed = this.#held.filter(
      ({ record }) => record.topic === topic && record.partition === partition && record.offset >= offset,
    );
    const [first] = failed;
    const error = { errorFrom: operation, reason: null };
    if (first && !first.hasFailed) this.#consumer.conclude(first.record, 'unknown', this.instance.process.unit, error);
    for (const entry of failed) entry.hasFailed = true;
  }

  hasFailedAt(position: PartitionOffset): boolean {
    return this.#held.some(({ record, hasFailed }) => hasFailed && recordName(record) === recordName(position));
  }

  concludeUpTo({ topic, partition, offset }: PartitionOffset): void {
    const covered = this.#held.filter(
      ({ record }) => record.topic === topic && record.partition === partition && record.offset <= offset,
    );
    this.#held = this.#held.filter((entry) => !covered.includes(entry));
    for (const { record, outcome } of covered) this.#consumer.conclude(record, outcome, this.instance.process.unit);
  }
}
