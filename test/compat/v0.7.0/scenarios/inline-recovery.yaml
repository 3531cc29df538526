id: inline-recovery
title: A job is retried after its lease expires
recovery: 2h
databases:
  jobs:
    schema: |
      CREATE TABLE jobs (id text PRIMARY KEY, leased_until timestamptz, done boolean NOT NULL DEFAULT false);
      CREATE TABLE invoices (job_id text);
      INSERT INTO jobs (id) VALUES ('job-1');
processes:
  worker:
    program: poller
    database: jobs
    code: |
      UPDATE jobs SET leased_until = now() + interval '10 minutes'
        WHERE NOT done AND (leased_until IS NULL OR leased_until < now()) RETURNING id
      for each row
        INSERT INTO invoices VALUES (:id)
        UPDATE jobs SET done = true WHERE id = :id
      end
invariants:
  - name: one-invoice
    sql: SELECT job_id FROM invoices GROUP BY job_id HAVING count(*) > 1
    message: A job has several invoices.
  - name: every-job-is-done
    when: eventually
    sql: SELECT id FROM jobs WHERE NOT done
    message: A job was never finished.
steps:
  - run: worker
    fault: { line: 4, kind: crash-before }
