import { headerBytes, messageType } from '../../postgres/framing.js';
import { isWord, splitStatements } from '../../postgres/sql/split.js';
import { classifyTransactionControl } from '../../postgres/sql/statement.js';
import { failingRequest } from './prepared-transactions.js';
import type { InjectedError } from './real-errors.js';

/** A Query or Execute that is about to be forwarded to the server. */
export interface Statement {
  /** The SQL without leading comments. Long text is truncated. */
  readonly text: string;
  /** `write` has a verb such as `INSERT`. A SELECT or a CALL counts as a `read`, whatever its function does. */
  readonly kind: 'begin' | 'write' | 'read' | 'other';
  readonly verb: string;
  /** The number of earlier writes in the same transaction block; null outside a block. */
  readonly writesBefore: number | null;
  /** The non-NULL parameter values, in text or binary format. */
  readonly parameters: readonly Buffer[];
  /** The `name` of the upstream, if it has one. */
  readonly database?: string | undefined;
}

/** An error to return instead of running the statement, `cut` to close the connection silently, or null to run it. */
export type StatementFault = InjectedError | 'cut' | null;

/** Intercepts each statement and login before it reaches the server, unless the client has closed its connection. */
export interface StatementWatcher {
  /** The statement is held until the result resolves. `session` identifies the connection. */
  statement(statement: Statement, session: object): StatementFault | Promise<StatementFault>;
  login(): InjectedError | null;
  /** Awaited before forwarding each change that a slot streams. */
  change?(): void | Promise<void>;
}

const leadingComments = /^(?:\s+|--.*|\/\*[\s\S]*?\*\/)+/;
/** Avoids tokenizing most statements. */
const mayControlTransaction = /\b(?:begin|start|commit|end|abort|prepare|rollback)\b/i;

/** Tracks one session's statements, and can inject an error into one of them. */
export class StatementTracker {
  #writes: number | null = null;
  #bind: Buffer | null = null;
  #error: InjectedError | null = null;

  /**
   * Returns the statement that a request executes, or null. Call this for each request, with the session's most recent
   * SQL.
   */
  read(request: Buffer, sql: string): Statement | null {
    const type = messageType(request);
    if (type === 'B') this.#bind = request;
    if (type !== 'Q' && type !== 'E') return null;
    const text = sql.replace(leadingComments, '');
    const parameters = type === 'E' && this.#bind ? parseParameters(this.#bind) : [];
    const statement = { text, ...classifyStatement(text), writesBefore: this.#writes, parameters };
    if (statement.kind === 'write' && this.#writes !== null) this.#writes++;
    if (mayControlTransaction.test(sql)) this.#trackTransactionBlock(sql);
    return statement;
  }

  #trackTransactionBlock(sql: string): void {
    for (const { tokens } of splitStatements(sql)) {
      const { kind, chain } = classifyTransactionControl(tokens);
      const isPrepare = isWord(tokens[0], 'prepare') && isWord(tokens[1], 'transaction');
      if (kind === 'begin' || chain) this.#writes = 0;
      else if (kind === 'commit' || kind === 'rollback' || isPrepare) this.#writes = null;
    }
  }

  /**
   * Replaces the request with one that fails, so that the server aborts the transaction and skips the pipeline, as
   * after a real error.
   */
  replaceWithFailure(request: Buffer, error: InjectedError): Buffer {
    this.#error = error;
    return failingRequest(request);
  }

  /** Returns the injected error to send instead of this server error, if {@link replaceWithFailure} caused it. */
  injectedFor(code: string, message: string): InjectedError | null {
    return ['34000', '42601'].includes(code) && message.includes('refused') ? this.#error : null;
  }
}

function classifyStatement(text: string): Pick<Statement, 'kind' | 'verb'> {
  const first = /^\w*/.exec(text)?.[0].toUpperCase() ?? '';
  const inWith =
    first === 'WITH' ? /\b(?:insert(?=\s+into)|delete(?=\s+from)|update(?=\s+\S+\s+(?:\w+\s+){0,2}set\b))/i : null;
  const verb = inWith?.exec(text)?.[0].toUpperCase() ?? first;
  if (verb === 'BEGIN' || verb === 'START') return { kind: 'begin', verb };
  if (['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(verb)) return { kind: 'write', verb };
  return { kind: ['SELECT', 'WITH', 'CALL'].includes(verb) ? 'read' : 'other', verb };
}

/** Returns as many parameters as it can parse. Rejecting a malformed Bind is left to the server. */
function parseParameters(bind: Buffer): Buffer[] {
  const parameters: Buffer[] = [];
  let at = bind.indexOf(0, bind.indexOf(0, headerBytes) + 1) + 1;
  if (at <= headerBytes || at + 2 > bind.length) return parameters;
  at += 2 + 2 * bind.readUInt16BE(at);
  if (at + 2 > bind.length) return parameters;
  const count = bind.readUInt16BE(at);
  at += 2;
  for (let index = 0; index < count && at + 4 <= bind.length; index++) {
    const size = bind.readInt32BE(at);
    if (size >= 0) parameters.push(bind.subarray(at + 4, at + 4 + size));
    at += 4 + Math.max(0, size);
  }
  return parameters;
}
