import type { NewRecord } from '../../common/model/record.ts';
import type { LocalText } from '../../common/model/text.ts';
import { EffectCall } from '../../simulator/engine/operations/effect-call.ts';
import type { ServerCall } from '../../simulator/engine/operations/server-call.ts';
import { locateCaller } from '../call-stack.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import { buildConnectionString, createPool, type SimulatedPool } from '../postgres/pool.ts';
import { problems } from '../problems/problems.ts';
import { SendCall } from '../process/request-order.ts';
import type { OutgoingRecord, ProgramContext } from '../program-types.ts';
import { ProgramEnded } from '../sandbox/sandbox.ts';

/** Issues an operation that has no result. It rejects with an error whose `code` is that of the client library. */
export async function perform(
  instance: ProgramInstance,
  label: string,
  content: unknown,
  createCall: () => ServerCall,
): Promise<void> {
  const location = locateCaller();
  const failure = await instance.request({
    locate: () => ({ label, location }),
    content: [label, content],
    summary: `${label} ${JSON.stringify(content)}`,
    createCall,
    toReply: (result) => {
      if (result.kind !== 'error') return null;
      const { name, code, message } = result.error as Error & { readonly code: string };
      return { name, code, message };
    },
  });
  if (!failure) return;
  const error = Object.assign(new Error(failure.message), failure);
  instance.errorOrigins.set(error, location);
  throw error;
}

/** A wrong argument ends the run, because a program could take a rejection for a fault and go on. */
export function rejectArgument(instance: ProgramInstance, expected: LocalText): never {
  instance.fail(problems.wrongArgument(instance.caller, expected));
  throw new ProgramEnded();
}

/** Create it inside the sandbox. */
export class InstanceContext {
  readonly instance: ProgramInstance;
  readonly onDeadLetter: (copy: NewRecord) => void;
  readonly shutdownHooks: (() => unknown)[] = [];
  readonly pool: SimulatedPool;

  constructor(instance: ProgramInstance, onDeadLetter: (copy: NewRecord) => void) {
    this.instance = instance;
    this.onDeadLetter = onDeadLetter;
    this.pool = createPool(instance);
  }

  /** The object that the program gets. Its functions can be destructured. */
  get api(): ProgramContext {
    return {
      pool: this.pool,
      connectionString: buildConnectionString(this.instance.process.database.name),
      send: (record) => this.#send(record),
      effect: (name, id, options) => this.#callService(name, id, options?.key ?? null),
      onShutdown: (hook) => void this.shutdownHooks.push(hook),
    };
  }

  async #send(outgoing: OutgoingRecord): Promise<void> {
    const { instance } = this;
    const { process } = instance;
    const record = this.#toRecord(outgoing);
    await perform(instance, 'send', record, () => new SendCall(process, record));
    if (record.topic === process.group?.deadLetter) this.onDeadLetter(record);
  }

  #toRecord(outgoing: OutgoingRecord): NewRecord {
    const { spec, world } = this.instance.process;
    const {
      topic = spec.topic,
      key = null,
      value,
      headers = {},
      partition = null,
    } = Object(outgoing) as OutgoingRecord;
    const topics = world.options.scenario.topics.map(({ name }) => name);
    if (topic === null || !topics.includes(topic) || value === undefined)
      rejectArgument(this.instance, {
        en: `send() takes { topic, key, value }, with a topic of the scenario (${topics.join(', ') || 'it has none'})`,
        ru: `send() принимает { topic, key, value } с топиком из сценария (${topics.join(', ') || 'их нет'})`,
      });
    const toText = (part: unknown) => (part === null ? null : String(part));
    const isText = typeof value === 'string' || value === null || Buffer.isBuffer(value);
    return {
      topic,
      partition,
      key: toText(key),
      value: isText ? toText(value) : JSON.stringify(value),
      headers: Object.entries(headers).map(([name, header]) => [name, toText(header)]),
    };
  }

  #callService(name: string, id: string | number, key: string | null): Promise<void> {
    const { instance } = this;
    const { process } = instance;
    if (typeof name !== 'string' || !['string', 'number', 'bigint'].includes(typeof id))
      rejectArgument(instance, {
        en: "effect() takes a name and the id of the work, as in effect('charge', eventId, { key })",
        ru: "effect() принимает имя и идентификатор работы, например effect('charge', eventId, { key })",
      });
    const content = [String(id), key === null ? null : String(key)] as const;
    return perform(
      instance,
      `effect ${name}`,
      content,
      () => new EffectCall(process.world, process.name, name, ...content),
    );
  }
}
