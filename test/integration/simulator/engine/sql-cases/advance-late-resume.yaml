id: advance-late-resume
databases: { d: { schema: "CREATE TABLE t (id int PRIMARY KEY, at timestamptz)" } }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
  - A: INSERT INTO t VALUES (1)
    fault: { kind: lost-reply, noticed: 2s }
  - B: BEGIN
  - B: SET LOCAL idle_in_transaction_session_timeout = '3s'
  - B: INSERT INTO t VALUES (1)
    expect: { blocked: A, count: 1 }
  - advance: 10s
  - B: COMMIT
    expect: { error: 25P03 }
