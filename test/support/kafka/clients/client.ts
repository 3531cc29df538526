import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { Running } from './running.ts';

export type Refused = 'tls' | 'consumer-protocol';
export type Feature = Refused | 'sasl' | 'scram' | 'transactions' | 'read-committed' | 'cooperative';

/** The one program that needs no build. */
export const kafkajsCommand = [process.execPath, fileURLToPath(new URL('programs/node/kafkajs.mjs', import.meta.url))];

type Bytes = string | Uint8Array | null;

const hex = (bytes: Bytes) => (bytes === null ? '-' : Buffer.from(bytes).toString('hex'));

/** A record as the programs read and print it. */
export function record(partition: number, key: Bytes, value: Bytes, headers: Record<string, Bytes> = {}): string {
  const pairs = Object.entries(headers).map(([name, bytes]) => `${name}=${hex(bytes)}`);
  return [partition, hex(key), hex(value), pairs.join(',')].join(':');
}

/** A member commits after a record with these headers. */
export const commit = { commit: 'yes' };

export const partitionOf = (text: string) => Number.parseInt(text, 10);

export interface Delivery {
  readonly offset: number;
  readonly record: string;
}

/** Keeps the order within each partition, which is the only order that Kafka promises. */
export function byPartition(deliveries: readonly Delivery[]): Delivery[] {
  return deliveries.toSorted((one, other) => partitionOf(one.record) - partitionOf(other.record));
}

/** A running client program, as described in programs/README.md. */
export class Client extends Running {
  readonly id: string;

  constructor(
    command: readonly string[],
    brokers: string,
    id: string,
    feature: Feature | 'plain' = 'plain',
    env: NodeJS.ProcessEnv = {},
  ) {
    super(id, [...command, brokers, id, feature], env);
    this.id = id;
  }

  /** Sends a command, and returns the line of its answer. */
  ask(...words: readonly (string | number)[]): Promise<string> {
    this.write(words.join(' '));
    return this.line(/^(ok|failed)\b/, this.lines.length);
  }

  /** Sends a command that must succeed, and returns its results, sorted. */
  async call(...words: readonly (string | number)[]): Promise<string[]> {
    const answer = await this.ask(...words);
    expect(answer, `the answer to ${words[0]}`).toMatch(/^ok\b/);
    return answer.trim().split(' ').slice(1).sort();
  }

  get received(): Delivery[] {
    const words = this.lines.filter((line) => line.startsWith('record ')).map((line) => line.split(' '));
    return byPartition(words.map(([, offset, text]) => ({ offset: Number(offset), record: text! })));
  }
}
