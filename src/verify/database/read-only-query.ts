import { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { commonSettings } from '../../servers/postgres/server/settings.ts';
import { asRole, type Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import type { QueryResult } from '../model/expectations.ts';
import { serviceLimits } from '../service-file/limits.ts';

const queryCanceled = '57014';
/** More than a service file can list as expected rows. */
const replyLimits = { rowsPerAnswer: 1_000_000, answerBytes: 16 * 1024 * 1024 };

/**
 * Runs one statement of the user in a new session, with the service's role and default search path. It bypasses the
 * proxy, so the journal does not see it.
 * @throws ServerUnavailable
 */
export async function runReadOnlyQuery(
  { address, role }: Upstream,
  sql: string,
  timeout: number = serviceLimits.queryMilliseconds,
): Promise<QueryResult> {
  const { search_path: _, ...settings } = commonSettings;
  const login = role?.canLogIn ? asRole(address, role) : address;
  const connection = await ServerConnection.open(login, 'inbox_sim', { ...settings, ...(role && { role: role.name }) });
  try {
    await connection.runInternal(`BEGIN READ ONLY; SET LOCAL statement_timeout = ${timeout}`);
    const { results, failure } = await connection.statement(sql, [], replyLimits);
    if (failure?.code === queryCanceled) return { kind: 'timeout' };
    if (failure) return { kind: 'error', code: failure.code, message: failure.message };
    const { columns = [], rows = [], tag = '' } = results[0] ?? {};
    const countInTag = /\d+$/.exec(tag)?.[0];
    return { kind: 'rows', columns, rows, count: Number(countInTag ?? rows.length) };
  } finally {
    connection.close();
    await connection.ended;
  }
}
