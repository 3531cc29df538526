import { headerBytes, messageType } from '../../servers/postgres/framing.ts';
import { needsBegin } from '../../servers/postgres/migrations/transactions.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import { findFirstToken } from '../../servers/postgres/sql/lexer.ts';
import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import { parsePsqlScript, type ScriptStatement } from '../../servers/postgres/sql/psql-script.ts';
import { MessageBody } from '../../servers/wire/postgres/message-body.ts';
import { encodeMessage } from '../../servers/wire/postgres-framing/messages.ts';
import { confineSql, formatStatement } from '../../servers/wire/postgres-proxy/confine.ts';
import { parseErrorFields, send } from '../../servers/wire/postgres-proxy/messages.ts';
import { ConnectionRejected } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { proxyLimits } from '../../servers/wire/postgres-proxy/proxy-limits.ts';
import { logIn, type ServerSide, type Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { SetupFile } from '../service-file/service.ts';

interface Reply {
  /**
   * The fields of the ErrorResponse: C is the SQLSTATE, M the message, D the detail, H the hint, P the
   * position and W the context.
   */
  readonly error: Readonly<Record<string, string>> | null;
  /** The values of all result rows. Collected only for `\gexec`. */
  readonly values: readonly string[];
  readonly isInTransaction: boolean;
}

/** https://www.postgresql.org/docs/current/protocol-message-formats.html */
const clientMessage = { query: 'Q', copyData: 'd', copyDone: 'c', terminate: 'X' } as const;
const serverMessage = { error: 'E', copyIn: 'G', dataRow: 'D', readyForQuery: 'Z' } as const;
const idleStatus = 'I';

const parameters = new Map([
  ['client_encoding', 'UTF8'],
  ['application_name', 'inbox_sim'],
]);

const commit: ScriptStatement = { text: 'COMMIT', start: 0, data: '', runsResult: false };

const insufficientPrivilege = '42501';
/**
 * Runs the statements one by one, up to the first error. A transaction that a file leaves open is committed.
 * @throws CannotVerify 'setup-failed', whose step is `path:line`.
 */
export async function runSqlFiles(files: readonly SetupFile[], upstream: Upstream): Promise<void> {
  const sessions: SetupFile[][] = [];
  for (const file of files) {
    if (file.session !== 'same') sessions.push([]);
    sessions.at(-1)?.push(file);
  }
  for (const sessionFiles of sessions) await runSession(sessionFiles, upstream);
}

async function runSession(files: readonly SetupFile[], upstream: Upstream): Promise<void> {
  const { place } = upstream.address;
  const server = await logIn(upstream, parameters, proxyLimits.messageBytes).catch((error: unknown) => {
    throw error instanceof ConnectionRejected ? new ServerUnavailable('other', place, error.message) : error;
  });

  const { rewrites } = upstream;
  let isInTransaction = false;

  async function query(sql: string, statement: ScriptStatement): Promise<Reply> {
    await send(server.socket, [encodeMessage(clientMessage.query, Buffer.from(`${sql}\0`))]);
    const reply = await readReply(server, statement, place);
    isInTransaction = reply.isInTransaction;
    return reply;
  }

  async function run(file: SetupFile, statement: ScriptStatement): Promise<void> {
    const sql = confineSql(statement.text, upstream, (rewrite) => rewrites.add(rewrite));
    // Scripts use function calls to create roles and terminate sessions, so a SELECT that is denied is skipped.
    const maySkip = upstream.role !== null && findFirstToken(sql)?.value === 'select';
    const hasSavepoint = maySkip && isInTransaction;
    if (hasSavepoint) await query('SAVEPOINT inbox_sim', statement);
    const { error, values } = await query(sql, statement);
    const isDenied = upstream.role !== null && error?.C === insufficientPrivilege;
    if (isDenied && !maySkip) rewrites.add({ kind: 'failed', statement: formatStatement(statement.text) });
    const isSkipped = isDenied && maySkip;
    const isTextUnchanged = sql === statement.text;
    if (error && !isSkipped) throw toSetupFailure(file, statement, error, isTextUnchanged);
    if (hasSavepoint) await query(`${error ? 'ROLLBACK TO inbox_sim; ' : ''}RELEASE inbox_sim`, statement);
    if (error) rewrites.add({ kind: 'denied', statement: `${formatStatement(sql)} (${error.M})` });
    else for (const text of values) await run(file, { ...statement, text, runsResult: false });
  }

  async function runFile(file: SetupFile): Promise<void> {
    const statements = parsePsqlScript(file.text, (rewrite) => rewrites.add(rewrite));
    for (const [index, statement] of statements.entries()) {
      const { text } = statement;
      if (file.session && !isInTransaction && needsBegin(text, statements[index + 1]?.text))
        await query('BEGIN', commit);
      // PostgreSQL 17 dumps include this setting, which older servers do not recognize.
      if (findFirstToken(text)?.value === 'set' && hasPhrase(text, 'set transaction_timeout'))
        rewrites.add({ kind: 'client', statement: formatStatement(text) });
      else await run(file, statement);
    }
    if (isInTransaction) await run(file, { ...commit, start: file.text.trimEnd().length });
  }

  try {
    await readReply(server, commit, place);
    for (const file of files) await runFile(file);
  } finally {
    server.socket.end(encodeMessage(clientMessage.terminate));
    // Wait for the backend to exit and close the socket. Only then can the database be cloned.
    await discardUntilClosed(server);
    server.socket.destroy();
  }
}

async function discardUntilClosed({ reader }: ServerSide): Promise<void> {
  for (;;) {
    const messages = await reader.messages().catch(() => null);
    if (!messages) return;
  }
}

async function readReply({ socket, reader }: ServerSide, statement: ScriptStatement, place: string): Promise<Reply> {
  const values: string[] = [];
  let error: Reply['error'] = null;
  for (let batch = await reader.messages(); batch; batch = await reader.messages()) {
    for (const message of batch) {
      const type = messageType(message);
      if (type === serverMessage.error) error = parseErrorFields(message);
      // Not awaited: the server may send notices while it reads.
      if (type === serverMessage.copyIn)
        void send(socket, [
          encodeMessage(clientMessage.copyData, Buffer.from(statement.data)),
          encodeMessage(clientMessage.copyDone),
        ]);
      if (type === serverMessage.dataRow && statement.runsResult) {
        const body = new MessageBody(message.subarray(headerBytes));
        values.push(...body.list(() => body.value()?.toString() ?? ''));
      }
      if (type === serverMessage.readyForQuery)
        return { error, values, isInTransaction: message.toString('latin1', headerBytes) !== idleStatus };
    }
  }
  throw new ServerUnavailable('gone', place, error?.M ?? null);
}

function toSetupFailure(
  { path, text }: SetupFile,
  statement: ScriptStatement,
  error: Readonly<Record<string, string>>,
  isTextUnchanged: boolean,
): CannotVerify {
  // The server counts characters from 1.
  const textBeforeError = isTextUnchanged && error.P ? [...statement.text].slice(0, Number(error.P) - 1).join('') : '';
  const line = (text.slice(0, statement.start) + textBeforeError).split('\n').length;
  const detail = [error.M, error.D, error.H, statement.data && error.W].filter(Boolean).join('\n');
  return new CannotVerify({ kind: 'setup-failed', step: `${path}:${line}`, detail });
}
