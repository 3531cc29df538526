import { headerBytes, messageType } from '../../postgres/framing.ts';
import { findFirstToken, type Token } from '../../postgres/sql/lexer.ts';
import { createWordFilter } from '../../postgres/sql/phrases.ts';
import { isWord, splitStatements } from '../../postgres/sql/split.ts';
import { classifyTransactionControl } from '../../postgres/sql/statement.ts';
import { listSqlWrites } from '../../postgres/sql/writes.ts';
import { requestType } from '../postgres-framing/message-types.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { buildFailingRequest, failingRequestMarker } from './prepared-transactions.ts';
import type { SentStatement } from './proxy-event.ts';
import type { InjectedError } from './real-errors.ts';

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

/** Avoids tokenizing most statements. */
const mayControlTransaction = createWordFilter('begin start commit end abort prepare rollback');

/** Tracks one session's statements, and can inject an error into one of them. */
export class StatementTracker {
  #writeCount: number | null = null;
  #lastBind: Buffer | null = null;
  /** Whether the latest SQL has been bound, so that `#lastBind` holds its parameters. */
  #isBound = false;
  #error: InjectedError | null = null;

  /**
   * Returns the statement that a request executes, or null. Call this for each request, with the session's most recent
   * SQL.
   */
  read(request: Buffer, sql: string): Statement | null {
    const type = messageType(request);
    if (type === requestType.bind) this.#lastBind = request;
    if (type === requestType.bind || type === requestType.parse || type === requestType.query)
      this.#isBound = type === requestType.bind;
    if (type !== requestType.query && type !== requestType.execute) return null;
    const first = findFirstToken(sql);
    const text = sql.slice(first?.start ?? sql.length);
    const parameters = type === requestType.execute && this.#lastBind ? parseParameters(this.#lastBind) : [];
    const statement = { text, ...classifyStatement(text, first), writesBefore: this.#writeCount, parameters };
    if (statement.kind === 'write' && this.#writeCount !== null) this.#writeCount++;
    if (mayControlTransaction(sql)) this.#trackTransactionBlock(sql);
    return statement;
  }

  /** Returns the session's most recent SQL with its parameters. */
  withParameters(text: string): SentStatement {
    return { text, parameters: this.#isBound && this.#lastBind ? parseParameters(this.#lastBind) : [] };
  }

  #trackTransactionBlock(sql: string): void {
    for (const { tokens } of splitStatements(sql)) {
      const { kind, chain } = classifyTransactionControl(tokens);
      const isPrepare = isWord(tokens[0], 'prepare') && isWord(tokens[1], 'transaction');
      if (kind === 'begin' || chain) this.#writeCount = 0;
      else if (kind === 'commit' || kind === 'rollback' || isPrepare) this.#writeCount = null;
    }
  }

  /**
   * Replaces the request with one that fails, so that the server aborts the transaction and skips the pipeline, as
   * after a real error.
   */
  replaceWithFailure(request: Buffer, error: InjectedError): Buffer {
    this.#error = error;
    return buildFailingRequest(request);
  }

  /** Returns the injected error to send instead of this server error, if {@link replaceWithFailure} caused it. */
  findInjectedError(code: string, message: string): InjectedError | null {
    const hasExpectedCode = code === sqlState.invalidCursorName || code === sqlState.syntaxError;
    return hasExpectedCode && message.includes(failingRequestMarker) ? this.#error : null;
  }
}

function classifyStatement(text: string, first: Token | undefined): Pick<Statement, 'kind' | 'verb'> {
  const writeInWith = isWord(first, 'with') ? listSqlWrites(text)[0] : undefined;
  const verb = (writeInWith?.verb ?? (first?.kind === 'word' ? first.value : '')).toUpperCase();
  if (verb === 'BEGIN' || verb === 'START') return { kind: 'begin', verb };
  if (['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(verb)) return { kind: 'write', verb };
  return { kind: ['SELECT', 'WITH', 'CALL'].includes(verb) ? 'read' : 'other', verb };
}

const int16Bytes = 2;
const int32Bytes = 4;

/** Returns as many parameters as it can parse. Rejecting a malformed Bind is left to the server. */
function parseParameters(bind: Buffer): Buffer[] {
  const parameters: Buffer[] = [];
  const afterPortalName = bind.indexOf(0, headerBytes) + 1;
  const afterStatementName = bind.indexOf(0, afterPortalName) + 1;
  let offset = afterStatementName;
  if (offset <= headerBytes || offset + int16Bytes > bind.length) return parameters;
  const formatCodeCount = bind.readUInt16BE(offset);
  offset += int16Bytes + formatCodeCount * int16Bytes;
  if (offset + int16Bytes > bind.length) return parameters;
  const count = bind.readUInt16BE(offset);
  offset += int16Bytes;
  for (let index = 0; index < count && offset + int32Bytes <= bind.length; index++) {
    const size = bind.readInt32BE(offset);
    // A NULL has the size -1.
    if (size >= 0) parameters.push(bind.subarray(offset + int32Bytes, offset + int32Bytes + size));
    offset += int32Bytes + Math.max(0, size);
  }
  return parameters;
}
