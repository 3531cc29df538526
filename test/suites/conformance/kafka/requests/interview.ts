import { setTimeout as sleep } from 'node:timers/promises';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import { bytesToText } from '../../../../../src/servers/kafka/protocol/record-text.ts';
import type { Address } from '../../../../../src/servers/wire/kafka/cluster.ts';
import { decodeBatches, splitBatches } from '../../../../../src/servers/wire/kafka/codec/batches.ts';
import { errorName } from '../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import {
  type ApiName,
  apis,
  type Draft,
  noUuid,
  type ReplyBody,
  type RequestBody,
} from '../../../../../src/servers/wire/kafka/codec/messages.ts';
import type { rawClient } from '../../../../support/kafka/scripted-cluster.ts';

type Question<A extends ApiName> = Draft<RequestBody<A>>;
type Client = Awaited<ReturnType<typeof rawClient>>;

/** No topic has this id. */
export const strangeId = 'AQAAAAAAAAAAAAAAAAAAAQ';

/** Our error messages are worded differently from Kafka's, and the other fields vary between runs. */
const ignored = new Set(['errorMessage', 'recordErrors', 'throttleTimeMs', 'clusterId', 'documentation']);
/** A recording leaves out the tagged fields that only a cluster of several brokers fills. */
const ofReplicas = new Set(['divergingEpoch', 'currentLeader', 'snapshotId', 'nodeEndpoints']);
/** A broker learns of these changes a moment after the controller has answered. */
const changesTopics: readonly ApiName[] = [
  'CreateTopics',
  'CreatePartitions',
  'DeleteTopics',
  'Metadata',
  'AlterConfigs',
  'IncrementalAlterConfigs',
];
/** The coordinator writes the markers a moment after it has answered. */
const endsTransactions: readonly ApiName[] = ['EndTxn', 'InitProducerId'];

/** Sends individual requests to a broker, and records each reply as a deterministic line. */
export class Interview {
  readonly address: Address;
  readonly client: Client;
  readonly isReal: boolean;
  readonly answers = new Map<string, string>();
  readonly #aliases = new Map<unknown, string>();

  constructor(address: Address, client: Client, isReal: boolean) {
    this.address = address;
    this.client = client;
    this.isReal = isReal;
  }

  /** Sends a setup request without recording it. */
  async send<A extends ApiName>(api: A, body: Question<A>, version?: number): Promise<ReplyBody<A>> {
    const reply = assertDefined(await this.client.ask(api, { timeoutMs: 30_000, ...body }, version), `reply to ${api}`);
    if (this.isReal && changesTopics.includes(api)) await sleep(api === 'Metadata' ? 200 : 400);
    if (this.isReal && endsTransactions.includes(api)) await sleep(300);
    return reply;
  }

  async ask<A extends ApiName>(what: string, api: A, body: Question<A>, version?: number): Promise<ReplyBody<A>> {
    const reply = await this.send(api, body, version);
    await this.note(`${api}, ${what}`, reply);
    return reply;
  }

  /** Consecutive versions with the same reply share a line. */
  async askInAll<A extends ApiName>(
    what: string,
    api: A,
    body: Question<A> | ((version: number) => Question<A> | Promise<Question<A>>),
    from = apis[api].minVersion,
  ): Promise<void> {
    const runs: { from: number; to: number; text: string }[] = [];
    for (let version = from; version <= apis[api].maxVersion; version++) {
      const reply = await this.send(api, typeof body === 'function' ? await body(version) : body, version);
      const text = await this.#textOf(reply);
      const last = runs.at(-1);
      if (last?.text === text) last.to = version;
      else runs.push({ from: version, to: version, text });
    }
    for (const run of runs) this.#add(`${api} v${run.from}-${run.to}, ${what}`, run.text);
  }

  /** Gives a real broker time for work that it does in the background. */
  async pause(): Promise<void> {
    if (this.isReal) await sleep(400);
  }

  async note(what: string, answer: unknown): Promise<void> {
    this.#add(what, await this.#textOf(answer));
  }

  /** Returns the topic's id. */
  async createTopic(name: string, numPartitions: number, settings: Record<string, string> = {}): Promise<string> {
    const configs = Object.entries({ 'retention.ms': '-1', ...settings }).map(([key, value]) => ({ name: key, value }));
    const { topics } = await this.send('CreateTopics', {
      topics: [{ name, numPartitions, replicationFactor: 1, configs }],
    });
    return this.alias(assertDefined(topics[0], 'topic').topicId, name);
  }

  /** The recording shows `name` in place of a random id. */
  alias(id: string, name: string): string {
    this.#aliases.set(id, `<${name}>`);
    return id;
  }

  #add(what: string, text: string): void {
    if (this.answers.has(what)) throw new Error(`two questions are called "${what}"`);
    this.answers.set(what, text);
  }

  async #textOf(value: unknown, field = ''): Promise<string> {
    if (field === 'records' && value instanceof Uint8Array) return this.#textOf(await batchesIn(value));
    if (value instanceof Uint8Array) return JSON.stringify(bytesToText(value));
    if (Array.isArray(value)) {
      const items = await Promise.all(value.map((item) => this.#textOf(item)));
      // Kafka answers in the order of its hash tables.
      return `[${items.sort().join(', ')}]`;
    }
    if (typeof value === 'object' && value !== null) {
      const fields = Object.entries(value).filter(([name]) => !ignored.has(name) && !ofReplicas.has(name));
      const texts = fields.map(async ([name, inner]) => `${name}=${await this.#textOf(inner, name)}`);
      return `{${(await Promise.all(texts)).join(' ')}}`;
    }
    if (field === 'errorCode' || field === 'partitionErrorCode') return errorName(Number(value)) ?? 'NONE';
    if (field === 'port' && value === this.address.port) return '<port>';
    if (field === 'topicId' && value === noUuid) return 'none';
    if (typeof value === 'number' && value > Date.UTC(2024, 0) && value < 2 ** 52) return '<now>';
    if (field === 'producerId' && Number(value) >= 0) return '<id>';
    const isRandom = ['topicId', 'memberId', 'leader'].includes(field) && value !== '' && value !== strangeId;
    return this.#aliases.get(value) ?? (isRandom ? '<id>' : JSON.stringify(value));
  }
}

async function batchesIn(bytes: Uint8Array): Promise<unknown[]> {
  const batches = splitBatches(bytes).map(async ({ baseOffset, attributes, maxTimestamp, bytes: own }) => {
    const [batch] = await decodeBatches(own, 2 ** 20);
    const values = batch?.records.map(({ value }) => value?.subarray(0, 8));
    return { baseOffset, leaderEpoch: Buffer.from(own).readInt32BE(12), attributes, maxTimestamp, values };
  });
  return Promise.all(batches);
}
