id: insert-waits
databases:
  d:
    schema: |
      CREATE TABLE inbox (id text, day int, n bigint DEFAULT 0, PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
      CREATE TABLE early PARTITION OF inbox FOR VALUES FROM (0) TO (10) PARTITION BY HASH (id);
      CREATE TABLE early_all PARTITION OF early FOR VALUES WITH (MODULUS 1, REMAINDER 0);
      CREATE TABLE late PARTITION OF inbox DEFAULT;
      CREATE TABLE effects (at bigint);
    rows: { inbox: [{ id: old, day: 1 }] }
actors: { A: { database: d }, B: { database: d }, C: { database: d } }
steps:
  - A: BEGIN
  - A: INSERT INTO inbox VALUES ('e1', 1)
branches:
  on-conflict:
    steps:
      - B: INSERT INTO inbox VALUES ('e1', 1, floor(date_part('epoch', now() AT TIME ZONE ('UTC')))) ON CONFLICT DO NOTHING
        expect: { blocked: A, count: 0 }
      - A: COMMIT
  into-a-partition:
    steps:
      - B: INSERT INTO early_all VALUES (substring('e12' FROM 1 FOR 2), 1)
        expect: { blocked: A, count: 1 }
      - A: ROLLBACK
  several-rows:
    steps:
      - { B: "INSERT INTO inbox VALUES ('e2', 20), ('e1', 1)", expect: { blocked: A, count: 2 } }
      - { C: "INSERT INTO inbox VALUES ('e2', 20)", expect: { blocked: B, error: "23505", constraint: late_pkey } }
      - A: ROLLBACK
  upsert:
    steps:
      - A: UPDATE inbox SET n = 5 WHERE id = 'old'
      - B: INSERT INTO inbox VALUES ('old', 1) ON CONFLICT (id, day) DO UPDATE SET n = inbox.n + 1 RETURNING n
        expect: { blocked: A, rows: [[6]] }
      - A: COMMIT
  upsert-of-a-row-that-moves:
    steps:
      - A: SELECT FROM inbox WHERE id = 'old' FOR UPDATE
      - B: INSERT INTO inbox VALUES ('old', 1) ON CONFLICT (id, day) DO UPDATE SET n = inbox.n + 1 RETURNING n
        expect: { blocked: A, rows: [[0]] }
      - A: UPDATE inbox SET day = 20 WHERE id = 'old'
      - A: COMMIT
  in-with:
    steps:
      - B: |
          WITH fresh AS (INSERT INTO inbox VALUES ('e1', 1) ON CONFLICT DO NOTHING RETURNING id)
          INSERT INTO effects SELECT extract(epoch FROM CURRENT_TIMESTAMP) FROM fresh
        expect: { blocked: A, count: 1 }
      - A: ROLLBACK
