import { afterAll, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

test('a step can prepare a statement with parameters, which EXECUTE supplies', async () => {
  const text = `id: prepare
databases: { d: { schema: CREATE TABLE t (n int) } }
actors: { A: { database: d } }
steps:
  - A: PREPARE next(int) AS SELECT $1 + 1
  - A: EXECUTE next(2)
    expect: { rows: [[3]] }`;
  expect((await play(server, text)).verdict).toBe('as-expected');
});
