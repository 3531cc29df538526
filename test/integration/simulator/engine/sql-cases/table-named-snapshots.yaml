id: table-named-snapshots
databases:
  db:
    schema: CREATE TABLE inbox (id text PRIMARY KEY); CREATE TABLE snapshots (i int)
actors: { A: { database: db }, B: { database: db } }
steps:
  - A: BEGIN
  - A: INSERT INTO inbox VALUES ('e1')
  - B: SELECT 1
  - A: INSERT INTO inbox VALUES ('e2')
  - A: COMMIT
    expect: { tag: COMMIT }
