import type {
  HostReply,
  HostRequest,
  HostResult,
  HostSession,
  StatementDescription,
} from '../../../common/model/external-handler.ts';
import { closesSession } from '../../../common/model/sql.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import type { Command } from './command.ts';
import { type ConnectionIdentity, withConnectionNames } from './connection-identity.ts';
import { Disconnected, WireError } from './wire-error.ts';

type QueryPart = Pick<Command, 'text' | 'prefix'>;
export type BoundValues = Pick<HostRequest, 'parameters' | 'parameterTypes' | 'binaryColumns'>;

export const noValues: BoundValues = { parameters: [], parameterTypes: [] };

/** Calls a host session and throws its errors. After the server has closed, it makes no further call. */
export class HostCalls {
  private readonly session: HostSession;
  private readonly serverClosed: AbortSignal;
  private readonly names: ConnectionIdentity;
  /** The latest value of each setting that the host has reported. The caller may clear it. */
  readonly reportedSettings = new Map<string, string>();

  constructor(session: HostSession, serverClosed: AbortSignal, names: ConnectionIdentity) {
    this.session = session;
    this.serverClosed = serverClosed;
    this.names = names;
  }

  get transaction(): HostSession['transaction'] {
    return this.requireOpenSession().transaction;
  }

  async describe({ text, prefix }: QueryPart, parameterTypes: readonly number[]): Promise<StatementDescription> {
    const statement = withConnectionNames(text, this.names);
    return unwrap(
      await this.requireOpenSession().describe(statement, parameterTypes),
      statement === text ? prefix : null,
    );
  }

  async execute({ text, prefix }: QueryPart, values = noValues): Promise<HostResult> {
    const statement = withConnectionNames(text, this.names);
    return this.send({ statement, ...values }, statement === text ? prefix : null);
  }

  async setting(name: string): Promise<string> {
    const { rows } = await this.send({ statement: `SHOW ${name}`, ...noValues }, null);
    return rows[0]?.[0] ?? '';
  }

  async executeImplicit(statement: 'BEGIN' | 'COMMIT' | 'ROLLBACK'): Promise<void> {
    await this.send({ statement, ...noValues, isImplicit: true }, null);
  }

  async toText(type: number, value: Uint8Array): Promise<string> {
    const reply = await this.requireOpenSession().toText(type, value);
    // A value that is too short gives 08P01, which does not close the connection here.
    if (reply.kind === 'error' && reply.failure.code === sqlState.protocolViolation)
      throw new WireError(reply.failure, 'ERROR');
    return unwrap(reply);
  }

  async toBinary(type: number, value: string): Promise<Uint8Array> {
    return unwrap(await this.requireOpenSession().toBinary(type, value));
  }

  abort(): Promise<void> {
    return this.requireOpenSession().abort();
  }

  cancel(): void {
    this.requireOpenSession().cancel();
  }

  close(): void {
    this.requireOpenSession().close();
  }

  private async send(request: HostRequest, prefix: string | null): Promise<HostResult> {
    const result = unwrap(await this.requireOpenSession().execute(request), prefix);
    for (const [name, value] of Object.entries(result.reportedSettings ?? {})) this.reportedSettings.set(name, value);
    return result;
  }

  private requireOpenSession(): HostSession {
    if (this.serverClosed.aborted) throw new Disconnected();
    return this.session;
  }
}

/** `prefix` is null if the client did not write the statement, so that a position would mean nothing to it. */
function unwrap<Value>(reply: HostReply<Value>, prefix: string | null = null): Value {
  if (reply.kind === 'done') return reply.value;
  if (reply.kind === 'lost') throw new Disconnected();
  const { failure, hint } = reply;
  // PostgreSQL counts positions in code points.
  const position = failure.position === null || prefix === null ? null : failure.position + [...prefix].length;
  // PostgreSQL itself rejects a Bind with 08P01, and keeps the connection. An injected error names no routine.
  const isBindError = failure.code === sqlState.protocolViolation && failure.fields?.routine !== undefined;
  throw new WireError({ ...failure, position }, closesSession(failure.code) && !isBindError ? 'FATAL' : 'ERROR', hint);
}
