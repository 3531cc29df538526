import { platform } from '#platform';
import { Bug } from '../../../common/base/assert.ts';
import type { BackendReply, TransactionStatus } from '../backend-reply.ts';
import type { Backend } from '../backends/backend.ts';
import { CaptureLog } from '../changes/capture-log.ts';
import { EngineBroken } from '../database.ts';
import type { ReceivedNotification } from '../notifications.ts';
import type { ReplyLimits } from '../reply-reader.ts';
import type { TypedResult } from '../server-ids.ts';
import { Exchange, emptyResult, type Query, queries } from './exchange.ts';

/** The client's end of a backend. It uses the wire protocol, so that no value is lost or converted. */
export class Connection {
  readonly backend: Backend;
  readonly captured = new CaptureLog();
  readonly notifications: ReceivedNotification[] = [];
  /** The transaction status after the last reply. */
  status: TransactionStatus = 'I';
  #exchange: Exchange | null = null;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** Starts a query. Unless the backend then waits, call {@link takeReply}. */
  send(query: Query, mayWait: boolean): void {
    this.#exchange = new Exchange(query, this.captured, this.notifications);
    this.backend.send(platform.concatBytes(query.messages), this.#exchange, mayWait);
  }

  takeReply(): BackendReply {
    const reply = this.#exchange?.reply;
    this.#exchange = null;
    if (!reply) throw new EngineBroken('PostgreSQL did not become ready for the next statement');
    this.status = reply.status;
    return reply;
  }

  /** Runs one or more statements that cannot wait for a lock. */
  script(text: string, limits: ReplyLimits | null = null, copyData: readonly string[] = []): BackendReply {
    const mayWait = false;
    this.send(queries.script(text, limits, copyData), mayWait);
    return this.takeReply();
  }

  /** Runs the simulator's own SQL and returns the last result. A failure is a {@link Bug}. */
  runInternal(text: string): TypedResult {
    return this.runInternalBatch([text]).at(-1) ?? emptyResult;
  }

  /** Like {@link runInternal}, but returns one result per statement. */
  runInternalBatch(statements: readonly string[]): readonly TypedResult[] {
    const { failure, results } = this.script(statements.join(';\n'));
    if (failure) throw new Bug(`PostgreSQL answered ${failure.code}: ${failure.message}`);
    return results;
  }
}
