import type {
  HostReply,
  HostRequest,
  HostResult,
  HostSession,
  StatementDescription,
} from '../../../common/model/external-handler.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import { type DriverSession, UnsupportedError } from '../../../servers/postgres/database.ts';
import { toHostResult, toStatementShape } from '../../../servers/postgres/driver/driver-reply.ts';
import { type DriverHost, type DriverRequest, queryCanceledFailure } from './driver-call.ts';
import type { DriverConnection } from './driver-sessions.ts';
import type { Task } from './task-queue.ts';

export interface SessionHost extends DriverHost {
  readonly isBetweenRecords: boolean;
  /** Runs `task` when the program has its turn. */
  enqueue(task: Task): void;
  open(): DriverConnection;
  serve(session: QueuedSession, request: DriverRequest): Promise<void>;
}

const dataException = '22000';

/** A connection as the program sees it. Calls can arrive at any time, so each method only queues a task. */
export class QueuedSession implements HostSession {
  readonly host: SessionHost;
  /** The statement that has no reply yet. */
  pending: DriverRequest | null = null;
  /** The underlying connection; null until the first task opens it. */
  driver: DriverConnection | null = null;
  #isClosed = false;

  constructor(host: SessionHost) {
    this.host = host;
  }

  get transaction(): HostSession['transaction'] {
    return this.driver?.transaction ?? 'none';
  }

  async describe(statement: string, parameterTypes: readonly number[]): Promise<HostReply<StatementDescription>> {
    const reply = await this.#request({ statement, parameters: [], parameterTypes }, { isDescribe: true });
    return reply.kind === 'done' ? { kind: 'done', value: toStatementShape(reply.value) } : reply;
  }

  async execute(request: HostRequest): Promise<HostReply<HostResult>> {
    const reply = await this.#request(request, { isDescribe: false });
    return reply.kind === 'done' ? { kind: 'done', value: toHostResult(reply.value) } : reply;
  }

  toText(type: number, value: Uint8Array): Promise<HostReply<string>> {
    return this.#call((session) => session.toText(type, value));
  }

  toBinary(type: number, value: string): Promise<HostReply<Uint8Array>> {
    return this.#call((session) => session.toBinary(type, value));
  }

  async abort(): Promise<void> {
    await this.#call(async (session) => {
      const { driver } = this;
      const { world } = this.host;
      if (driver?.transaction === 'open') {
        driver.transaction = 'aborted';
        world.lockWaits.addResumed((await session.raise(dataException)).resumed);
        driver.connection.statementEnded(world.now());
      }
      return { kind: 'done', value: null };
    });
  }

  cancel(): void {
    if (!this.pending) return;
    this.pending.isCancelled = true;
    this.host.enqueue(() => this.interruptWait());
  }

  close(): void {
    this.#isClosed = true;
    this.host.enqueue(async () => {
      await this.interruptWait();
      await this.driver?.connection.disconnect();
    });
  }

  /** Ends a lock wait that the program has given up on. */
  async interruptWait(): Promise<void> {
    if (!this.driver?.connection.blocked || !this.pending) return;
    const isAbandoned = this.pending.isCancelled || this.#isClosed;
    if (!isAbandoned) return;
    const { lockWaits } = this.host.world;
    lockWaits.addResumed(await this.driver.session.cancel(queryCanceledFailure.code, queryCanceledFailure.message));
    lockWaits.recordResults();
  }

  open(): DriverConnection {
    this.driver ??= this.host.open();
    return this.driver;
  }

  /**
   * Runs a call that is not an operation. If the session was killed, a spare one is used, so the program detects the
   * kill on its next operation whether or not its pool pings first.
   */
  async withLiveSession<T>(act: (driver: DriverConnection) => Promise<T>): Promise<T> {
    const driver = this.open();
    if (!driver.connection.sessionEnded) return act(driver);
    const spare = this.host.open();
    const result = await act(spare);
    await spare.connection.close();
    return result;
  }

  #request(sent: HostRequest, { isDescribe }: Pick<DriverRequest, 'isDescribe'>): Promise<HostReply<SqlResult>> {
    return new Promise((resolve) => {
      const reply: DriverRequest['reply'] = (value) => {
        if (this.pending === request) this.pending = null;
        resolve(value);
      };
      const { isBetweenRecords } = this.host;
      const request: DriverRequest = { ...sent, isDescribe, isBetweenRecords, isCancelled: false, reply };
      this.pending = request;
      this.host.enqueue(() => this.host.serve(this, request));
    });
  }

  #call<T>(act: (session: DriverSession) => Promise<HostReply<T>>): Promise<HostReply<T>> {
    return new Promise((resolve) => {
      this.host.enqueue(async () => {
        if (this.driver?.connection.lost) return resolve({ kind: 'lost' });
        try {
          resolve(await this.withLiveSession(({ session }) => act(session)));
        } catch (error) {
          if (!(error instanceof UnsupportedError)) throw error;
          resolve(this.host.refuse(error));
        }
      });
    });
  }
}
