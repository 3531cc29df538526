import { Duplex } from 'node:stream';
import { assertDefined } from '../../common/base/assert.ts';
import type { HostSession } from '../../common/model/external-handler.ts';
import { headerBytes, int32, messageType } from '../../servers/postgres/framing.ts';
import type { ChannelNotification } from '../../servers/postgres/notifications.ts';
import { errorResponse } from '../../servers/wire/postgres/backend-messages.ts';
import { MessageBody } from '../../servers/wire/postgres/message-body.ts';
import { readParameters, readSettings } from '../../servers/wire/postgres/startup.ts';
import { Disconnected, WireError } from '../../servers/wire/postgres/wire-error.ts';
import { requestType } from '../../servers/wire/postgres-framing/message-types.ts';
import { encodeMessage, stringField } from '../../servers/wire/postgres-framing/messages.ts';
import { locateCaller } from '../call-stack.ts';
import { ProgramEnded } from '../sandbox/sandbox.ts';
import type { Checkouts } from './checkouts.ts';
import { type ConnectionGate, createRefusedError } from './connection-gate.ts';
import { isIgnoredSetting } from './ignored-options.ts';
import { type ProtocolPeer, ProtocolSession } from './protocol.ts';

/** The top-level domain is reserved, so this name never resolves outside a program. */
export const simulatedHost = 'inbox-sim.invalid';

const protocolVersion = 196_608;

/** The location is final at the end of the turn. */
export interface QueryOrigin {
  location: string | null;
}

export interface SocketHost extends HostSession {
  readonly number: number;
  readonly database: string;
  applicationName: string;
  /** Whether a database of this name would exist, although the process cannot connect to it. */
  isOtherDatabase(name: string): boolean;
}

export interface SocketOwner {
  readonly gate: ConnectionGate;
  readonly checkouts: Checkouts;
  openSession(socket: MemorySocket): SocketHost;
  reportRealResource(resource: string): void;
  reportUnsupported(feature: string): void;
  reportIgnoredOption(name: string): void;
  /** Runs `act` in a later turn. */
  post(input: unknown, act: () => void): void;
  /** Runs `work` outside the sandbox, where an error is not attributed to the program. */
  defer(work: () => unknown): void;
}

/** The socket of a node-postgres client, with the server behind it. */
export class MemorySocket extends Duplex implements ProtocolPeer {
  readonly owner: SocketOwner;
  /** Where the program issued the query that is running. */
  origin: QueryOrigin = { location: null };
  /** The queries that the client has not written yet, if it reports them. */
  readonly queuedQueries: { readonly origin: QueryOrigin; readonly text: string }[] = [];
  /** Null until the client has connected. */
  host: SocketHost | null = null;
  /** Whether it keeps Node running while it is open. */
  isReferenced = true;
  #session: ProtocolSession | null = null;
  #input: Buffer = Buffer.alloc(0);
  #output: Buffer[] = [];
  #work: Promise<void> = Promise.resolve();
  #keepsAlive = false;
  #isBetweenQueries = true;
  #isClosed = false;

  constructor(owner: SocketOwner) {
    super();
    this.owner = owner;
  }

  get isOpen(): boolean {
    return !this.#isClosed;
  }

  connect(port: unknown, host: unknown): this {
    if (host !== simulatedHost) {
      this.owner.reportRealResource('net.connect');
      throw new ProgramEnded();
    }
    if (this.owner.gate.state === 'down') this.refuseConnection(port);
    else process.nextTick(() => this.emit('connect'));
    return this;
  }

  protected refuseConnection(port: unknown): void {
    this.owner.gate.refuse(() => this.destroy(createRefusedError(port)));
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(isEnabled = false): this {
    this.#keepsAlive = isEnabled;
    return this;
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  send(message: Buffer): void {
    this.#output.push(message);
  }

  /** Like a real socket, it never calls the client back from within its `write`. */
  protected deliver(bytes: Uint8Array): void {
    process.nextTick(() => this.#isClosed || this.push(bytes));
  }

  refuse(feature: string): never {
    this.owner.reportUnsupported(feature);
    throw new Disconnected();
  }

  notify({ channel, payload, isFromSelf }: ChannelNotification): void {
    // Sessions are numbered within a process, so the number of another sender could equal this one's.
    const processId = isFromSelf && this.host ? this.host.number : 0;
    this.send(encodeMessage('A', int32(processId), stringField(channel), stringField(payload)));
    this.#flush();
  }

  /** Closes the connection from the server's side. As on a real socket, the client handles the error before it sees the end. */
  hangUp(error?: WireError): void {
    if (this.#isClosed) return;
    if (error) this.send(errorResponse(error));
    this.#flush();
    this.#isClosed = true;
    this.once('end', () => this.destroy());
    if (error) this.owner.post('closed', () => this.destroyed || this.push(null));
    else this.push(null);
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#input = Buffer.concat([this.#input, chunk]);
    for (let message = this.#takeMessage(); message; message = this.#takeMessage()) this.#accept(message);
    done();
  }

  override _final(done: () => void): void {
    this.#enqueue(async () => this.hangUp());
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#isClosed = true;
    this.host?.close();
    done(error);
  }

  /** Checks the database in the startup parameters, and returns the name under which the client sees it. */
  protected chooseDatabase(parameters: ReadonlyMap<string, string>, host: SocketHost): string {
    const requested = parameters.get('database') ?? '';
    if (host.isOtherDatabase(requested)) this.refuse(`database "${requested}"`);
    return host.database;
  }

  #takeMessage(): Buffer | null {
    // The startup message has no type.
    const lengthOffset = this.host ? 1 : 0;
    if (this.#input.length < headerBytes) return null;
    const size = lengthOffset + this.#input.readInt32BE(lengthOffset);
    if (this.#input.length < size) return null;
    const message = this.#input.subarray(0, size);
    this.#input = this.#input.subarray(size);
    return message;
  }

  #accept(message: Buffer): void {
    if (!this.host) {
      this.#start(new MessageBody(message));
      return;
    }
    const type = messageType(message);
    if (type === requestType.terminate) return;
    if (this.#isBetweenQueries) this.origin = this.#takeOrigin(message);
    this.#isBetweenQueries = type === requestType.query || type === requestType.sync;
    this.#enqueue(() =>
      assertDefined(this.#session, 'session').receive(type, new MessageBody(message.subarray(headerBytes))),
    );
  }

  /** A client drops a query whose timeout ends in its queue. The message for a prepared statement has no text. */
  #takeOrigin(message: Buffer): QueryOrigin {
    const { queuedQueries } = this;
    const index = queuedQueries.length > 1 ? queuedQueries.findIndex(({ text }) => message.includes(text)) : 0;
    const hasText = messageType(message) !== requestType.bind && index >= 0;
    return queuedQueries.splice(0, hasText ? index + 1 : 1).at(-1)?.origin ?? { location: locateCaller() };
  }

  #start(body: MessageBody): void {
    // The length of the message comes first.
    body.int32();
    const version = body.int32();
    if (version !== protocolVersion) {
      this.owner.reportUnsupported('SSLRequest, CancelRequest');
      return;
    }
    if (this.owner.gate.state !== 'up') {
      const error = this.owner.gate.createUnavailableError();
      this.owner.gate.refuse(() => this.hangUp(error));
      return;
    }
    const parameters = readParameters(body);
    const host = this.owner.openSession(this);
    this.host = host;
    this.#enqueue(() => {
      const database = this.chooseDatabase(parameters, host);
      const settings = readSettings(parameters, database);
      host.applicationName = settings.get('application_name') ?? '';
      settings.delete('application_name');
      // node-postgres reads and writes UTF-8, whatever it announces.
      settings.delete('client_encoding');
      for (const name of [...settings.keys()].filter(isIgnoredSetting)) this.owner.reportIgnoredOption(name);
      if (this.#keepsAlive) this.owner.reportIgnoredOption('keepAlive');
      const names = { user: parameters.get('user') ?? '', database, processId: host.number };
      this.#session = new ProtocolSession(this, host, names, settings);
      return this.#session.start();
    });
  }

  #enqueue(serve: () => Promise<void>): void {
    this.#work = this.#work.then(async () => {
      if (this.#isClosed) return;
      try {
        await serve();
        this.#flush();
      } catch (error) {
        if (error instanceof WireError) this.hangUp(error);
        else if (error instanceof Disconnected) this.hangUp();
        else this.owner.defer(() => Promise.reject(error));
      }
    });
  }

  #flush(): void {
    const output = this.#output.splice(0);
    if (output.length > 0 && !this.#isClosed) this.push(Buffer.concat(output));
  }
}
