import { present } from '../../common/base/assert.js';
import { createBatch } from '../../servers/kafka/protocol/record-text.js';
import type { ServiceInstance } from '../launch/service-instance.js';
import { choosePartition } from '../model/inputs.js';
import { contentToBytes } from '../service-file/bytes.js';
import { extractSavedValue, fillSavedValues, type SavedValue } from '../service-file/saved.js';
import { recordSavedValue } from '../service-file/saved-tokens.js';
import type { Input, SavedPart, SendInput } from '../service-file/service.js';
import { runCommand } from './command-input.js';
import { sendRequest } from './http-input.js';
import { hasSuccessStatus, type Reply } from './reply.js';
import type { Servers } from './servers.js';

/** Sends records, requests and commands to the service, and saves the response values that later inputs use. */
export class Client {
  readonly #saved = new Map<string, SavedValue>();

  constructor(readonly servers: Servers) {}

  /** Returns false if the input needs a saved value from a response that was lost to a fault. */
  canSend({ uses = [] }: Input): boolean {
    return uses.every((name) => this.#saved.has(name));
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
        : await sendRequest(input.uses ? fillSavedValues(input, this.#saved) : input, instance, resources.signal);
    const isRedirect = !reply.isCommand && Math.floor((reply.status ?? 0) / 100) === 3;
    for (const part of hasSuccessStatus(reply) || isRedirect ? (input.saves ?? []) : []) {
      const value = extractSavedValue(part, text, headers);
      if (value?.isString) recordSavedValue(part, value.text);
      // Like a real client, keep the value from the first response even if a repeated request returns another.
      if (value && !this.#saved.has(part.name)) this.#saved.set(part.name, value);
    }
    // A login response contains a token, which must not appear in reports.
    return input.saves ? { ...reply, body: reply.body.replace(/([\w.~+/=-]{8})[\w.~+/=-]{32,}/g, '$1…') } : reply;
  }

  async produce(input: SendInput): Promise<void> {
    const { key, value, headers, binary = [] } = input.uses ? fillSavedValues(input, this.#saved) : input;
    const encode = (text: string | null, part: (typeof binary)[number]) =>
      text === null ? null : contentToBytes(text, binary.includes(part));
    const batch = createBatch({ key: null, value: null, headers: [] }, Date.now());
    const record = {
      ...present(batch.records[0], 'record'),
      ...{ key: encode(key, 'key'), value: encode(value, 'content') },
      headers: headers.map(([name, text], at) => ({ key: name, value: encode(text, at) })),
    };
    await this.servers.client.produce(input.topic, this.partitionOf(input), { ...batch, records: [record] });
  }

  partitionOf(record: SendInput): number {
    return choosePartition(record, this.servers.journal.kafka.partitionCount(record.topic));
  }
}
