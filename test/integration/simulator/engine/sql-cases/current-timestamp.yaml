id: current-timestamp
databases:
  db:
    schema: CREATE TABLE t (id int)
actors: { R: { database: db }, W: { database: db } }
steps:
  - R: BEGIN
  - { R: SELECT CURRENT_TIMESTAMP, as: t0 }
  - W: INSERT INTO t VALUES (1)
  - R: SELECT CURRENT_TIMESTAMP = ${t0}::timestamptz
    expect: { rows: [[t]] }
  - R: SELECT CURRENT_TIMESTAMP = now()
    expect: { rows: [[t]] }
