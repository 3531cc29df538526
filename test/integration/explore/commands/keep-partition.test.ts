import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';

/** One watermark is enough only for one partition. */
const scenario = (topic: string, producer = '', steps = '') => `id: watermark
databases:
  app:
    schema: |
      CREATE TABLE watermark (n int);
      CREATE TABLE readings (event_id text PRIMARY KEY);
      INSERT INTO watermark VALUES (0);
topics: { readings: { partitions: 1, ${topic} } }
groups: { sink: { topic: readings, reset: earliest } }
processes:
  ${producer}
  sink:
    program: handler
    database: app
    group: sink
    code: |
      INSERT INTO readings SELECT :event_id FROM watermark WHERE n < :n ON CONFLICT DO NOTHING
      UPDATE watermark SET n = greatest(n, :n)
      commit offset
invariants: [{ once-per-fact: { table: app.readings, fact: event_id, topic: readings } }]
survives: [races]
steps: [${steps} { run: { process: sink, until: idle } }]
`;

const api = 'api: { program: endpoint, database: app, topic: readings, instances: 1, code: send }';
const requests = [1, 2].map((n) => `{ run: api, request: { event_id: e${n}, n: ${n} } },`).join(' ');

test.each([
  {
    yaml: scenario('records: [{ value: { event_id: e1, n: 1 } }, { value: { event_id: e2, n: 2 } }]'),
    line: 'partition: 0',
    after: 'records: [{ ',
    separator: ', ',
  },
  {
    yaml: scenario('', api, requests),
    line: 'partitions: [0]',
    after: '  sink:\n    ',
    separator: '\n    ',
  },
])('a race that needs an added partition suggests "$line"', { tags: 'slow' }, async (example) => {
  const { yaml, line, after, separator } = example;
  const { verdict, text } = await exploreScenario({ yaml }, { maxFaults: 0 });
  expect(verdict).toBe('violated');
  expect(text.replace(/\n +/g, '\n')).toContain(`:\n${line}\n`);
  const kept = await exploreScenario({ yaml: yaml.replace(after, after + line + separator) }, { maxFaults: 0 });
  expect(kept.verdict, kept.text).toBe('held');
});
