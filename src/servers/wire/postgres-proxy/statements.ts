import { headerBytes, typeOf } from '../../postgres/framing.js';
import { failingRequest } from './prepared-transactions.js';
import type { InjectedError } from './real-errors.js';

/** A Query or an Execute that is about to go to the server. */
export interface Statement {
  /** Without leading comments. A long text is cut. */
  readonly text: string;
  /** `write` has a verb such as `INSERT`. A SELECT or a CALL counts as a `read`, whatever its function does. */
  readonly kind: 'begin' | 'write' | 'read' | 'other';
  readonly verb: string;
  /** How many writes its transaction block has sent before it; null outside a block. */
  readonly writesBefore: number | null;
  /** In text or in binary form, without the NULLs. */
  readonly parameters: readonly Buffer[];
  /** The `name` of the upstream, if it has one. */
  readonly database?: string | undefined;
}

/** An error in place of the statement, the end of the connection without a word, or null to let it run. */
export type StatementFault = InjectedError | 'cut' | null;

/** Sees each statement and login before the server does. */
export interface StatementWatcher {
  /** The statement waits for the answer. */
  statement(statement: Statement): StatementFault | Promise<StatementFault>;
  login(): InjectedError | null;
  /** Each change that a slot streams waits for it. */
  change?(): void | Promise<void>;
}

const leadingComments = /^(?:\s+|--.*|\/\*[\s\S]*?\*\/)+/;
const endsBlock = /^(?:commit|end|abort|prepare\s+transaction|rollback(?!\s+to\b))\b|;\s*commit\s*;?\s*$/i;

/** Follows the statements of one session, and lets one of them fail. */
export class Statements {
  #writes: number | null = null;
  #bind: Buffer | null = null;
  #error: InjectedError | null = null;

  /** Takes each request, with the SQL that the session has last named. Null unless it runs a statement. */
  read(request: Buffer, sql: string): Statement | null {
    const type = typeOf(request);
    if (type === 'B') this.#bind = request;
    if (type !== 'Q' && type !== 'E') return null;
    const text = sql.replace(leadingComments, '');
    const parameters = type === 'E' && this.#bind ? parametersOf(this.#bind) : [];
    const statement = { text, ...classOf(text), writesBefore: this.#writes, parameters };
    if (statement.kind === 'begin') this.#writes = 0;
    if (statement.kind === 'write' && this.#writes !== null) this.#writes++;
    if (endsBlock.test(text)) this.#writes = null;
    return statement;
  }

  /** The server gets a request that fails, so it aborts the transaction and skips the pipeline as after the real error. */
  failing(request: Buffer, error: InjectedError): Buffer {
    this.#error = error;
    return failingRequest(request);
  }

  /** What the client is to get for this error of the server, if it is the answer to {@link failing}. */
  injectedFor(code: string, message: string): InjectedError | null {
    return ['34000', '42601'].includes(code) && message.includes('refused') ? this.#error : null;
  }
}

function classOf(text: string): Pick<Statement, 'kind' | 'verb'> {
  const first = /^\w*/.exec(text)?.[0].toUpperCase() ?? '';
  const inWith =
    first === 'WITH' ? /\b(?:insert(?=\s+into)|delete(?=\s+from)|update(?=\s+\S+\s+(?:\w+\s+){0,2}set\b))/i : null;
  const verb = inWith?.exec(text)?.[0].toUpperCase() ?? first;
  if (verb === 'BEGIN' || verb === 'START') return { kind: 'begin', verb };
  if (['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(verb)) return { kind: 'write', verb };
  return { kind: ['SELECT', 'WITH', 'CALL'].includes(verb) ? 'read' : 'other', verb };
}

/** A broken Bind is the server's to refuse, so this returns what it can read. */
function parametersOf(bind: Buffer): Buffer[] {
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
