id: one-worker
databases:
  shop:
    schema: |
      CREATE TABLE jobs (id text PRIMARY KEY, done boolean DEFAULT false, lease timestamptz);
      CREATE TABLE results (id text)
    rows: { jobs: [{ id: j1 }] }
processes:
  worker: { program: poller, database: shop }
invariants:
  - once-per-fact: { table: shop.results, fact: id }
  - { name: finishes, sql: SELECT id FROM jobs WHERE NOT done, message: Unfinished., when: eventually }
steps:
  - run: worker
