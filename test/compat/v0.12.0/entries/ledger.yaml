id: ledger
databases:
  shop:
    schema: |
      CREATE TABLE jobs (event_id text PRIMARY KEY, done boolean NOT NULL DEFAULT false);
      CREATE TABLE ledger (event_id text NOT NULL);
    roles:
      source: { table: jobs, pending: { done: false } }
    rows:
      jobs: [{ event_id: e1 }]
processes:
  worker: { program: poller, database: shop }
invariants:
  - drained
  - name: booked-once
    message: An order was booked twice.
    sql: SELECT event_id FROM ledger GROUP BY event_id HAVING count(*) > 1
survives: [outages, races]
steps:
  - run: { process: worker, until: idle }
