id: advance-crash
databases: { d: { schema: "CREATE TABLE t (id int PRIMARY KEY, at timestamptz)" } }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
  - A: INSERT INTO t VALUES (1)
    fault: { kind: lost-reply, noticed: 2s }
  - B: BEGIN
  - B: SET LOCAL lock_timeout = '5s'
  - B: INSERT INTO t VALUES (1)
    expect: { blocked: A, count: 1 }
  - advance: 10s
