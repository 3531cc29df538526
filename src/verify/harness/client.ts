import { assertDefined } from '../../common/base/assert.ts';
import { createBatch } from '../../servers/kafka/protocol/record-text.ts';
import type { SchemaFiles } from '../../servers/wire/registry/schema-files.ts';
import type { ServiceInstance } from '../launch/service-instance.ts';
import { choosePartition } from '../model/inputs.ts';
import { contentToBytes } from '../service-file/bytes.ts';
import { extractSavedValue, fillSavedValues, type SavedValue } from '../service-file/saved.ts';
import { recordSavedValue } from '../service-file/saved-tokens.ts';
import type { Input, SavedPart, SendInput } from '../service-file/service.ts';
import { runCommand } from './command-input.ts';
import { sendRequest } from './http-input.ts';
import { hasSuccessStatus, type Reply } from './reply.ts';
import type { Servers } from './servers.ts';

/** Cuts each token-like word of 40 or more characters down to its first eight. */
const shortenTokens = (text: string): string => text.replace(/([\w.~+/=-]{8})[\w.~+/=-]{32,}/g, '$1…');

const emptyBatch = () => createBatch({ key: null, value: null, headers: [] }, Date.now());

/** Sends records, requests and commands to the service, and saves the response values that later inputs use. */
export class Client {
  readonly servers: Servers;
  readonly #saved = new Map<string, SavedValue>();

  constructor(servers: Servers) {
    this.servers = servers;
  }

  /** Returns false if the input needs a saved value from a response that was lost to a fault. */
  canSend({ savedValueNames = [] }: Input): boolean {
    return savedValueNames.every((name) => this.#saved.has(name));
  }

  /** Returns the first `save` entry of the input that was not found in its response. */
  findUnsavedPart(input: Input): SavedPart | undefined {
    return input.kind === 'send' ? undefined : input.saves?.find(({ name }) => !this.#saved.has(name));
  }

  clearSaved(): void {
    this.#saved.clear();
  }

  /** Sends an input and returns its reply, or null for a Kafka record. */
  async send(input: Input, instance: ServiceInstance): Promise<Reply | null> {
    const { resources } = this.servers;
    if (input.kind === 'send') return this.produce(input).then(() => null);
    const { reply, text, headers } =
      input.kind === 'run'
        ? await runCommand(input, this.#saved, instance, resources)
        : await sendRequest(
            input.savedValueNames ? fillSavedValues(input, this.#saved) : input,
            instance,
            resources.signal,
          );
    const status = reply.status ?? 0;
    const isRedirect = !reply.isCommand && status >= 300 && status < 400;
    const partsToSave = hasSuccessStatus(reply) || isRedirect ? input.saves : [];
    for (const part of partsToSave ?? []) {
      const value = extractSavedValue(part, text, headers);
      if (value?.isString) recordSavedValue(part, value.text);
      // Like a real client, keep the value from the first response even if a repeated request returns another.
      if (value && !this.#saved.has(part.name)) this.#saved.set(part.name, value);
    }
    // A login response contains a token, which must not appear in reports.
    return input.saves ? { ...reply, body: shortenTokens(reply.body) } : reply;
  }

  produce(input: SendInput): Promise<void> {
    return this.produceTogether([input]);
  }

  /**
   * Sends the records as one batch for each partition. With `whileOpen`, they are written in a transaction, which
   * commits when that function resolves.
   */
  async produceTogether(inputs: readonly SendInput[], whileOpen?: () => Promise<unknown>): Promise<void> {
    const { client } = this.servers;
    const groups = Map.groupBy(inputs, (input) => `${input.topic} ${this.partitionOf(input)}`);
    const writes = [...groups.values()].map((group) => {
      const first = assertDefined(group[0], 'record');
      const records = group.map((input, offsetDelta) => ({ ...this.#toRecord(input), offsetDelta }));
      const batch = { ...emptyBatch(), records, lastOffsetDelta: records.length - 1 };
      return { topic: first.topic, partition: this.partitionOf(first), batch };
    });
    if (whileOpen) return client.produceInTransaction(writes, whileOpen);
    for (const { topic, partition, batch } of writes) await client.produce(topic, partition, batch);
  }

  #toRecord(input: SendInput) {
    const { key, value, headers, binary = [] } = input.savedValueNames ? fillSavedValues(input, this.#saved) : input;
    const encode = (text: string | null, part: (typeof binary)[number], schema?: SchemaFiles) => {
      const bytes = text === null ? null : contentToBytes(text, binary.includes(part));
      const isEncoded = input.encodedParts?.some((encodedPart) => encodedPart === part);
      return bytes && (this.servers.registry?.encode(bytes, schema, input.topic, isEncoded) ?? bytes);
    };
    return {
      ...assertDefined(emptyBatch().records[0], 'record'),
      key: encode(key, 'key', input.keySchema),
      value: encode(value, 'content', input.schema),
      headers: headers.map(([name, text], headerIndex) => ({ key: name, value: encode(text, headerIndex) })),
    };
  }

  partitionOf(record: SendInput): number {
    return choosePartition(record, this.servers.journal.kafka.partitionCount(record.topic));
  }
}
