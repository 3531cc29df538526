id: partitioned-inbox
databases:
  db:
    schema: |
      CREATE TABLE inbox (event_id text, status text, n int DEFAULT 0, PRIMARY KEY (event_id, status)) PARTITION BY LIST (status);
      CREATE TABLE inbox_new PARTITION OF inbox FOR VALUES IN ('new');
      CREATE TABLE inbox_later PARTITION OF inbox FOR VALUES IN ('later');
    rows: { inbox: [{ event_id: e1, status: later }] }
actors: { A: { database: db }, B: { database: db } }
steps:
  - A: BEGIN
  - A: UPDATE inbox SET status = 'new' WHERE status = 'later'
  - B: INSERT INTO inbox VALUES ('e1','new')
    expect: { blocked: A, error: "23505" }
  - A: COMMIT
