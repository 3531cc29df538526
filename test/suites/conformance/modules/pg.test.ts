import { describe, test } from 'vitest';
import { expectSameAsNode, generateProgram, listSeeds } from './harness.ts';
import { everyValue, expectedErrors, pgGenerators, probeQuery, probeSession, schema } from './pg-probes.ts';

const targets = ['run', 'search', 'server'] as const;

describe('node-postgres in a module behaves as on a server', () => {
  test('with each kind of parameter', () => expectSameAsNode(everyValue, { schema }));

  test.each(listSeeds(2))('in generated program %i', { tags: 'slow' }, (seed) =>
    expectSameAsNode(generateProgram(seed, pgGenerators, 4), { schema, expectedErrors, targets }),
  );

  test.each(['public', 'module_probes'])(
    'with a custom setting that starts like a table of %s',
    { tags: 'slow' },
    (prefix) => {
      const name = `${prefix}.tenant`;
      const read = `SELECT current_setting('${name}', true)`;
      const queries = [
        `SET ${name} = 'a'`,
        read,
        `SET LOCAL ${name} = 'b'; ${read}`,
        `SHOW ${name}`,
        `RESET ${name}`,
        read,
      ];
      return expectSameAsNode(queries.map(probeQuery), { targets });
    },
  );

  test('when a default reads application_name, a session notifies itself, or the database is missing', {
    tags: 'slow',
  }, () => {
    const insert = { text: 'INSERT INTO log VALUES ($1)', values: [Buffer.from('e1')] };
    const probes = [
      probeSession([insert], { application_name: 'a' }),
      probeSession(['BEGIN', 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE', insert, 'COMMIT'], {
        application_name: 'b',
      }),
      probeQuery('TABLE log ORDER BY author'),
      probeSession(['LISTEN a', 'NOTIFY a', 'SELECT']),
      probeSession([], { database: 'missing' }),
    ];
    const log = "CREATE TABLE log (id text, author text DEFAULT current_setting('application_name'))";
    return expectSameAsNode(probes, { schema: log, targets });
  });
});
