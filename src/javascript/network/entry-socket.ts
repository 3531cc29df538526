import { asksForReplication } from '../../servers/wire/postgres-framing/handshake.ts';
import { isCalledByDriver } from '../call-stack.ts';
import type { KafkaConnection } from '../kafka/peer.ts';
import { MemorySocket, type SocketHost, simulatedHost } from '../postgres/socket.ts';
import { type Culprit, problems } from '../problems/problems.ts';
import { describeRealResource } from '../problems/sandbox-problems.ts';
import type { EntrySandbox } from './entry-sandbox.ts';
import { recognizeProtocol } from './first-bytes.ts';
import { SaslServer } from './sasl.ts';

const sizeBytes = 4;
const defaultPostgresPort = 5432;
const loopbackHost = /^(?:127\.0\.0\.1|::1)(?=:)/;

/** The addresses at which each start has spoken Kafka. A client may connect there long before its next request. */
const brokerAddresses = new WeakMap<EntrySandbox, Set<string>>();

/** The server and the database that each start has named first. */
const databaseAddresses = new WeakMap<EntrySandbox, string>();

interface Address {
  readonly host?: string | undefined;
  readonly port?: unknown;
  readonly path?: string;
}

/** Reads the arguments of `connect` or `listen`. */
export function readAddress([first, second]: readonly unknown[]): Address {
  if (typeof first === 'object') return first ?? {};
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first };
  return { port: first, host: typeof second === 'string' ? second : undefined };
}

/** A connection of a service to any address. Its first bytes decide whether PostgreSQL or Kafka is behind it. */
export class EntrySocket extends MemorySocket {
  override readonly owner: EntrySandbox;
  connecting = false;
  readonly #sasl = new SaslServer();
  #address = '';
  #caller: Culprit | null = null;
  #input: Buffer = Buffer.alloc(0);
  #isPostgres = false;
  #kafka: KafkaConnection | null = null;

  constructor(owner: EntrySandbox) {
    super(owner);
    this.owner = owner;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    return this.writable ? 'open' : 'closed';
  }

  override connect(...parameters: unknown[]): this {
    const { host, port, path } = readAddress(parameters);
    const callback = parameters.at(-1);
    if (typeof callback === 'function') this.once('connect', () => callback.call(this));
    this.#address = path ?? `${host ?? 'localhost'}:${port}`;
    this.connecting = true;
    // No bytes show the protocol yet. Another driver gets the error of a server that is shutting down instead.
    if (this.owner.gate.state === 'down' && isCalledByDriver()) {
      this.refuseConnection(port ?? defaultPostgresPort);
      return this;
    }
    this.#expectKnownProtocol(host === simulatedHost);
    process.nextTick(() => {
      this.connecting = false;
      for (const event of ['connect', 'ready']) if (!this.destroyed) this.emit(event);
    });
    return this;
  }

  /** Reports a successful handshake. The bytes stay unencrypted. */
  startTls(callback?: () => void): this {
    if (callback) this.once('secureConnect', callback);
    process.nextTick(() => this.destroyed || this.emit('secureConnect'));
    return Object.assign(this, { encrypted: true, authorized: true });
  }

  setTimeout(): this {
    return this;
  }

  override _write(chunk: Buffer, encoding: string, done: () => void): void {
    if (this.#isPostgres) {
      super._write(chunk, encoding, done);
      return;
    }
    this.#input = this.#input.length > 0 ? Buffer.concat([this.#input, chunk]) : chunk;
    if (!this.#kafka) this.#chooseServer();
    while (this.#kafka && this.#input.length >= sizeBytes) {
      const size = sizeBytes + this.#input.readUInt32BE(0);
      if (this.#input.length < size) break;
      const frame = this.#take(size).subarray(sizeBytes);
      const reply = this.#sasl.answer(frame);
      if (reply) this.deliver(reply);
      else this.#kafka.receive(frame);
    }
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#kafka?.close();
    super._destroy(error, done);
  }

  protected override chooseDatabase(parameters: ReadonlyMap<string, string>, host: SocketHost): string {
    if (asksForReplication(parameters)) this.refuse('replication');
    const name = parameters.get('database') || (parameters.get('user') ?? '');
    const address = `${this.#address.replace(loopbackHost, 'localhost')}/${name}`;
    const first = databaseAddresses.get(this.owner) ?? address;
    databaseAddresses.set(this.owner, first);
    const caller = this.#caller ?? this.owner.caller;
    if (first !== address) this.owner.fail(problems.twoDatabases(caller, first, address));
    else if (name !== 'postgres' && host.isOtherDatabase(name))
      this.owner.fail(problems.otherDatabase(caller, name, host.database));
    return name;
  }

  #take(size = this.#input.length): Buffer {
    const bytes = this.#input.subarray(0, size);
    this.#input = this.#input.subarray(size);
    return bytes;
  }

  #chooseServer(): void {
    const { owner } = this;
    const protocol = recognizeProtocol(this.#input);
    if (protocol === 'postgres-tls') {
      this.#take();
      this.deliver(Buffer.from('S'));
    } else if (protocol === 'postgres') {
      this.#isPostgres = true;
      super._write(this.#take(), 'buffer', () => {});
    } else if (protocol === 'kafka') {
      brokerAddresses.set(owner, (brokerAddresses.get(owner) ?? new Set<string>()).add(this.#address));
      this.#kafka = owner.openKafka({
        send: (frame) => this.deliver(frame),
        hangUp: () => process.nextTick(() => this.hangUp()),
      });
    } else this.#expectKnownProtocol(false);
  }

  /** A client may write in several parts, or from an immediate. One that only probes the port has closed by then. */
  #expectKnownProtocol(isSimulatedHost: boolean): void {
    const { owner } = this;
    const mayIdle = isSimulatedHost || brokerAddresses.get(owner)?.has(this.#address);
    const isUnknown = () =>
      !this.#isPostgres && !this.#kafka && (this.#input.length > 0 || (this.writable && !mayIdle));
    if (!isUnknown()) return;
    this.#caller ??= owner.caller;
    const caller = this.#caller;
    const check = () => isUnknown() && owner.fail(describeRealResource(caller, this.#address));
    owner.defer(() => (this.#input.length > 0 ? check() : isUnknown() && owner.post('silent connection', check)));
  }
}
