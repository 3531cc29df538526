import { present } from '../../common/base/assert.js';
import { batchOf } from '../../servers/kafka/protocol/record-text.js';
import { partitionOf } from '../inputs.js';
import type { ServiceCopy } from '../launch/service-copy.js';
import { bytesOfContent } from '../service-file/bytes.js';
import { partOf, type SavedValue, withSaved } from '../service-file/saved.js';
import type { Input, SavedPart, SendInput } from '../service-file/service.js';
import { runCommand } from './command-input.js';
import { sendRequest } from './http-input.js';
import { hasGoodStatus, type Reply } from './reply.js';
import type { Servers } from './servers.js';

/** Gives the service its records, requests and commands, and keeps the parts of their replies that later ones use. */
export class Client {
  readonly #saved = new Map<string, SavedValue>();

  constructor(readonly servers: Servers) {}

  /** False if a fault has cost a reply that the input needs. */
  canSend({ uses = [] }: Input): boolean {
    return uses.every((name) => this.#saved.has(name));
  }

  /** The first part that the reply to this input has not had. */
  unsaved(input: Input): SavedPart | undefined {
    return input.kind === 'send' ? undefined : input.saves?.find(({ name }) => !this.#saved.has(name));
  }

  forget(): void {
    this.#saved.clear();
  }

  /** Null for a record. */
  async send(input: Input, copy: ServiceCopy): Promise<Reply | null> {
    const { resources } = this.servers;
    if (input.kind === 'send') return this.produce(input).then(() => null);
    const { reply, text, headers } =
      input.kind === 'run'
        ? await runCommand(input, this.#saved, copy, resources)
        : await sendRequest(input.uses ? withSaved(input, this.#saved) : input, copy, resources.signal);
    const isRedirect = !reply.isCommand && Math.floor((reply.status ?? 0) / 100) === 3;
    for (const part of hasGoodStatus(reply) || isRedirect ? (input.saves ?? []) : []) {
      // A client goes on with its first answer, whatever a repeat answers.
      const value = this.#saved.get(part.name) ?? partOf(part, text, headers);
      if (value) this.#saved.set(part.name, value);
    }
    // The reply to a login has a token, which no report should show.
    return input.saves ? { ...reply, body: reply.body.replace(/([\w.~+/=-]{8})[\w.~+/=-]{32,}/g, '$1…') } : reply;
  }

  async produce(input: SendInput): Promise<void> {
    const { key, value, headers, binary = [] } = input.uses ? withSaved(input, this.#saved) : input;
    const encode = (text: string | null, part: (typeof binary)[number]) =>
      text === null ? null : bytesOfContent(text, binary.includes(part));
    const batch = batchOf({ key: null, value: null, headers: [] }, Date.now());
    const record = {
      ...present(batch.records[0], 'record'),
      ...{ key: encode(key, 'key'), value: encode(value, 'content') },
      headers: headers.map(([name, text], at) => ({ key: name, value: encode(text, at) })),
    };
    await this.servers.client.produce(input.topic, this.partitionOf(input), { ...batch, records: [record] });
  }

  partitionOf(record: SendInput): number {
    return partitionOf(record, this.servers.journal.kafka.partitionsOf(record.topic));
  }
}
