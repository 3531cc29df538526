id: emails
databases:
  app:
    schema: [./queue.sql]
processes:
  worker: { program: poller, database: app }
invariants:
  - effect-once
  - name: every-job-is-completed
    sql: SELECT name FROM pgboss.job WHERE state <> 'completed'
    message: A job was never completed.
    when: eventually
steps:
  - run: { process: worker, until: idle }
    fault: { effect: lost-reply }
