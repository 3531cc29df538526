import { assertDefined } from '../../../common/base/assert.ts';
import { readAddress, type ServerAddress } from './address.ts';
import { dropAbandoned } from './clean-up.ts';
import { ServerConnection } from './connection.ts';
import { type OpenedServer, PostgresServer, type ServerOptions } from './postgres-server.ts';
import { sharedSchema } from './run-names.ts';
import { readFacts } from './server-facts.ts';
import { commonSettings, readerSettings } from './settings.ts';

/**
 * Connects to `url` (`postgres://user:password@host:port/database`), checks that the server is usable, and drops the
 * leftovers of killed runs. The user needs the CREATE privilege on the database. If the user is a superuser, sessions
 * get separate roles.
 * @throws ServerUnavailable with the reason. The error never contains the user name or the password.
 */
export async function openPostgres(url: string, options: ServerOptions): Promise<PostgresServer> {
  const address = readAddress(url);
  const open = () => openServer(address);
  return new PostgresServer(address, await open(), open, options);
}

async function openServer(address: ServerAddress): Promise<OpenedServer> {
  const admin = await ServerConnection.open(address, 'inbox_sim', { ...commonSettings, ...readerSettings });
  try {
    const facts = await readFacts(admin, address.place);
    const { rows } = await admin.runInternal('SELECT left(md5(random()::text), 8)');
    const runId = assertDefined(rows[0]?.[0], 'id of the run');
    // Marks the run as alive, so that `dropAbandoned` in another run leaves it alone.
    await admin.runInternal(`SET application_name = ${sharedSchema(runId)}`);
    await dropAbandoned(admin, facts.hasSeparateRoles);
    return { admin, facts, runId };
  } catch (error) {
    admin.close();
    throw error;
  }
}
