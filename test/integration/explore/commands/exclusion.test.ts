import { expect, test } from 'vitest';
import { exploreJson, exploreText } from '../../../support/explore-file.ts';

/** A repeat is stored twice. No input gives the worker a job, so a backlog cannot be tested. */
const yaml = `id: exclusion
databases:
  app: { schema: CREATE TABLE payments (event_id text); CREATE TABLE jobs (done boolean) }
processes:
  api: { program: endpoint, database: app, instances: 1, code: INSERT INTO payments VALUES (:event_id) }
  worker: { program: poller, database: app, instances: 1, code: UPDATE jobs SET done = true WHERE NOT done }
invariants:
  - { name: once, message: twice, when: always, sql: SELECT 1 FROM payments GROUP BY event_id HAVING count(*) > 1 }
steps: [{ run: api, request: { event_id: e1 } }, { run: worker }]
`;

test('the "survives" line of a failure names what else it leaves out', async () => {
  const report = (await exploreText(yaml, '--thorough', '--faults', 'none')).replace(/\s+/g, ' ');
  const [line = ''] = report.match(/survives: \[.*?\]/) ?? [];
  expect(report).toContain(`${line} This also leaves out backlog, which could not be fully tested`);
  expect(await exploreJson(yaml + line, '--faults', 'none')).toMatchObject({ code: 0 });
});
