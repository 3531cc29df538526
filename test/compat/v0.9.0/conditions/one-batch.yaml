id: one-batch
databases:
  shop:
    schema: |
      CREATE TABLE jobs (event_id text PRIMARY KEY, done boolean NOT NULL DEFAULT false);
      CREATE TABLE reports (event_id text);
processes:
  api:
    program: endpoint
    database: shop
    code: INSERT INTO jobs VALUES (:event_id)
  worker:
    program: poller
    database: shop
    code: |
      BEGIN ISOLATION LEVEL REPEATABLE READ
      INSERT INTO reports SELECT event_id FROM jobs WHERE NOT done ORDER BY event_id LIMIT 10
      UPDATE jobs SET done = true WHERE NOT done
      COMMIT
invariants:
  - name: every-job-reported
    sql: SELECT event_id FROM jobs WHERE done EXCEPT TABLE reports
    message: A finished job has no report.
survives: [backlog]
steps:
  - run: { process: api, request: { event_id: e1 } }
  - run: { process: worker, until: idle }
