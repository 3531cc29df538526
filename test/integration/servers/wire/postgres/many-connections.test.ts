import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { wireLimits } from '../../../../../src/servers/wire/postgres/wire-limits.ts';
import { serveWire } from '../../../../../src/servers/wire/postgres/wire-server.ts';
import { plainHost } from '../../../../support/plain-host.ts';
import { openServer } from '../../../../support/server.ts';

it('every connection of a full pool keeps its settings and prepared statements', { tags: 'slow' }, async () => {
  const server = openServer();
  const wire = await serveWire(plainHost(await server.createDatabase('d', 'CREATE TABLE t (id int)')));
  const { user, password, port } = wire;
  const login = { user, password, port, host: '127.0.0.1', database: 'd' };
  const clients = Array.from({ length: wireLimits.connections }, () => new pg.Client(login));
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.end()));
    await wire.close();
    await server.close();
  });
  for (const [number, client] of clients.entries()) {
    await client.connect();
    await client.query(`SET application_name = 'app ${number}'`);
    await client.query(`PREPARE own AS SELECT ${number} AS n, current_setting('application_name') AS name`);
  }
  const rows = [];
  for (const client of clients) rows.push(...(await client.query({ name: 'run', text: 'EXECUTE own' })).rows);
  expect(rows).toEqual(clients.map((_, n) => ({ n, name: `app ${n}` })));
});
