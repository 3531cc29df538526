id: killed-actor
databases: { d: { schema: "CREATE TABLE t (id int PRIMARY KEY)" } }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
  - A: INSERT INTO t VALUES (1)
  - B: INSERT INTO t VALUES (1)
    expect: { blocked: A, error: 57P01 }
branches:
  at-once:
    steps:
      - kill-session: B
      - A: COMMIT
  frozen:
    steps:
      - freeze: B
      - kill-session: B
      - thaw: B
      - A: COMMIT
