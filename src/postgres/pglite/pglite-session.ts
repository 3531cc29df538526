import type { RowChange, SqlValue } from '../../model/sql.js';
import { executeOnStandby } from '../changes/hot-standby.js';
import type { ResumedStatement, Session, SessionResult } from '../ports.js';
import type { SessionCall } from '../session-call.js';
import type { ResumedCall } from '../sessions/wait-queue.js';
import type { WorkerArguments, WorkerMethod, WorkerValue } from './worker-messages.js';

/** Calls a method of `Instance` in the worker thread. */
export type SendRequest = <M extends WorkerMethod>(method: M, ...args: WorkerArguments<M>) => Promise<WorkerValue<M>>;

/** The main thread's proxy for a session in the worker thread. */
export class PgliteSession implements Session {
  readonly #id: number;
  readonly #request: SendRequest;
  readonly #sessionOf: (id: number) => Session;

  constructor(
    readonly name: string,
    id: number,
    request: SendRequest,
    sessionOf: (id: number) => Session,
    /** Whether its database is a replica. */
    readonly standby: boolean,
  ) {
    this.#id = id;
    this.#request = request;
    this.#sessionOf = sessionOf;
  }

  begin(): Promise<SessionResult> {
    return this.#call({ kind: 'begin', text: '', parameters: [] });
  }

  execute(statement: string, parameters: readonly SqlValue[] = []): Promise<SessionResult> {
    const send = () => this.#call({ kind: 'execute', text: statement, parameters });
    if (!this.standby) return send();
    return executeOnStandby(statement, send, (text, message) =>
      this.#call({ kind: 'raise', text, parameters: [message] }),
    );
  }

  commit(): Promise<SessionResult> {
    return this.#call({ kind: 'commit', text: '', parameters: [] });
  }

  rollback(): Promise<SessionResult> {
    return this.#call({ kind: 'rollback', text: '', parameters: [] });
  }

  raise(code: string): Promise<SessionResult> {
    return this.#call({ kind: 'raise', text: code, parameters: [] });
  }

  uncommitted(): Promise<readonly RowChange[]> {
    return this.#request('uncommitted', this.#id);
  }

  async cancel(code: string, message: string): Promise<readonly ResumedStatement[]> {
    return this.#resolveSessions(await this.#request('cancel', this.#id, code, message));
  }

  async close(): Promise<readonly ResumedStatement[]> {
    return this.#resolveSessions(await this.#request('closeSession', this.#id));
  }

  async #call(call: SessionCall): Promise<SessionResult> {
    const { resumed, ...result } = await this.#request('call', this.#id, call);
    return { ...result, resumed: this.#resolveSessions(resumed) };
  }

  #resolveSessions(ended: readonly ResumedCall[]): ResumedStatement[] {
    return ended.map(({ session, ...rest }) => ({ session: this.#sessionOf(session), ...rest }));
  }
}
