id: inline-instances
title: Two instances take over each other's lease
databases:
  jobs:
    schema: |
      CREATE TABLE jobs (id text PRIMARY KEY, leased_until timestamptz, done boolean NOT NULL DEFAULT false);
      CREATE TABLE invoices (job_id text);
      INSERT INTO jobs (id) VALUES ('job-1');
processes:
  worker:
    program: poller
    instances: 2
    database: jobs
    code: |
      UPDATE jobs SET leased_until = now() + interval '30 seconds'
        WHERE NOT done AND (leased_until IS NULL OR leased_until < now()) RETURNING id
      for each row
        BEGIN
        INSERT INTO invoices VALUES (:id)
        UPDATE jobs SET done = true WHERE id = :id
        COMMIT
      end
invariants:
  - name: one-invoice
    when: always
    sql: SELECT job_id FROM invoices GROUP BY job_id HAVING count(*) > 1
    message: A job has several invoices.
steps:
  - run: { process: worker-1, until: { line: 4 } }
  - advance: 1m
  - run: worker-2
  - run: worker-1
end: { violates: [one-invoice] }
