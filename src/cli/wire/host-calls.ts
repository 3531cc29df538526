import type { HostReply, HostRequest, HostResult, HostSession, StatementShape } from '../../model/own-program.js';
import { closesSession } from '../../model/sql.js';
import type { Command } from './command.js';
import { Disconnected, WireError } from './wire-error.js';

type QueryPart = Pick<Command, 'text' | 'prefix'>;
export type BoundValues = Pick<HostRequest, 'parameters' | 'parameterTypes'>;

export const noValues: BoundValues = { parameters: [], parameterTypes: [] };

/** Calls a host session and throws its errors. After the server has closed, it makes no further call. */
export class HostCalls {
  constructor(
    private readonly session: HostSession,
    private readonly serverClosed: AbortSignal,
  ) {}

  get transaction(): HostSession['transaction'] {
    return this.openSession().transaction;
  }

  async describe({ text, prefix }: QueryPart, parameterTypes: readonly number[]): Promise<StatementShape> {
    return unwrap(await this.openSession().describe(text, parameterTypes), prefix);
  }

  async execute({ text, prefix }: QueryPart, values = noValues): Promise<HostResult> {
    return unwrap(await this.openSession().execute({ statement: text, ...values }), prefix);
  }

  async executeImplicit(statement: 'BEGIN' | 'COMMIT' | 'ROLLBACK'): Promise<void> {
    unwrap(await this.openSession().execute({ statement, ...noValues, isImplicit: true }));
  }

  async toText(type: number, value: Uint8Array): Promise<string> {
    const reply = await this.openSession().toText(type, value);
    // A value that is too short gives 08P01, which does not close the connection here.
    if (reply.kind === 'error' && reply.failure.code === '08P01') throw new WireError(reply.failure, 'ERROR');
    return unwrap(reply);
  }

  async toBinary(type: number, value: string): Promise<Uint8Array> {
    return unwrap(await this.openSession().toBinary(type, value));
  }

  abort(): Promise<void> {
    return this.openSession().abort();
  }

  cancel(): void {
    this.openSession().cancel();
  }

  close(): void {
    this.openSession().close();
  }

  private openSession(): HostSession {
    if (this.serverClosed.aborted) throw new Disconnected();
    return this.session;
  }
}

function unwrap<Value>(reply: HostReply<Value>, prefix = ''): Value {
  if (reply.kind === 'done') return reply.value;
  if (reply.kind === 'lost') throw new Disconnected();
  const { failure, hint } = reply;
  const position = failure.position === null ? null : failure.position + [...prefix].length;
  throw new WireError({ ...failure, position }, closesSession(failure.code) ? 'FATAL' : 'ERROR', hint);
}
