import type { RowChange } from '../../../common/model/sql.ts';
import { BaseSession } from '../base-session.ts';
import {
  type ConversionResult,
  type DriverSession,
  EngineBroken,
  type ResumedStatement,
  type Session,
  type SessionResult,
} from '../database.ts';
import type { Conversion } from '../driver/binary-format.ts';
import type { DriverSql } from '../driver/driver-sql.ts';
import { withSite } from '../error-site.ts';
import type { SessionCall } from '../session-call.ts';
import type { ResumedCall } from './scheduler.ts';
import type { WorkerArguments, WorkerMethod, WorkerValue } from './worker-messages.ts';

/** Calls a method of `Instance` in the worker thread. */
export type SendRequest = <M extends WorkerMethod>(method: M, ...args: WorkerArguments<M>) => Promise<WorkerValue<M>>;

/** The main thread's proxy for a session in the worker thread. */
export class PgliteSession extends BaseSession implements DriverSession {
  readonly id: number;
  readonly #request: SendRequest;
  readonly #sessionOf: (id: number) => Session;

  constructor(
    name: string,
    id: number,
    request: SendRequest,
    sessionOf: (id: number) => Session,
    isStandby: boolean,
    driver: DriverSql | null,
  ) {
    super(name, isStandby, driver);
    this.id = id;
    this.#request = request;
    this.#sessionOf = sessionOf;
  }

  uncommitted(): Promise<readonly RowChange[]> {
    return this.#request('uncommitted', this.id);
  }

  async cancel(code: string, message: string): Promise<readonly ResumedStatement[]> {
    return this.#resolveSessions(await this.#request('cancel', this.id, code, message));
  }

  async close(): Promise<readonly ResumedStatement[]> {
    return this.#resolveSessions(await this.#request('closeSession', this.id));
  }

  protected convert(conversion: Conversion): Promise<ConversionResult<string>> {
    return this.#request('convert', this.id, conversion);
  }

  protected async call(call: SessionCall): Promise<SessionResult> {
    const { resumed, deliveries, ...result } = await this.#request('call', this.id, call).catch((error: unknown) => {
      if (error instanceof EngineBroken && call.kind === 'execute') error.statement ??= call.text;
      throw call.kind === 'execute' ? withSite(error, { session: this.name, text: call.text }) : error;
    });
    this.#deliver(deliveries);
    return { ...result, resumed: this.#resolveSessions(resumed) };
  }

  #resolveSessions(resumedCalls: readonly ResumedCall[]): ResumedStatement[] {
    return resumedCalls.map(({ session, deliveries, ...rest }) => {
      this.#deliver(deliveries);
      return { session: this.#sessionOf(session), ...rest };
    });
  }

  #deliver(deliveries: ResumedCall['deliveries'] = []): void {
    for (const { session, ...notification } of deliveries) this.#sessionOf(session).notifications.push(notification);
  }
}
