import { afterAll, expect, test } from 'vitest';
import { check } from '../../../../support/conditions/check.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const marksJobs = "UPDATE jobs SET status = 'done' WHERE status = 'new'";

/** A worker whose only job comes from the schema. */
async function checkBacklog(roles: string, code = marksJobs, status = 'new') {
  const source = `id: jobs
databases:
  app:
    schema: CREATE TABLE jobs (id serial PRIMARY KEY, status text); INSERT INTO jobs (status) VALUES ('${status}')
    ${roles}
processes: { worker: { program: poller, database: app, code: "${code}" } }
invariants: [{ name: all-done, when: eventually, message: left, sql: SELECT id FROM jobs WHERE status = 'new' }]
steps: [{ run: worker }]`;
  const results = await check(server, source, 'backlog');
  return JSON.stringify(results.find(({ condition }) => condition === 'backlog'));
}

test('the hint names the role source, and its example makes the backlog testable', async () => {
  const [roles = ''] = /roles: \{ source: .*? \} \} \}/.exec(await checkBacklog('')) ?? [];
  expect(await checkBacklog(roles)).toContain('25 inputs at once');
});

test('without "pending", every row is a job', async () => {
  const result = await checkBacklog('roles: { source: { table: jobs, event: id } }', 'DELETE FROM jobs');
  expect(result).toContain('25 inputs at once');
});

test('the hint asks for a pending row if the table has none', async () => {
  const roles = 'roles: { source: { table: jobs, event: id, pending: { status: [new] } } }';
  expect(await checkBacklog(roles, marksJobs, 'done')).toContain('starts with a pending row');
});
