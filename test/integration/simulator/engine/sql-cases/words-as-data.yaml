id: words-as-data
databases:
  d:
    schema: |
      -- A snapshot of the txid of each xact. Execute it, then discard it; set role to nothing.
      CREATE TABLE t (id int PRIMARY KEY, txid bigint, xid text, role text, "offset" int, note text DEFAULT $$see public.t$$);
      CREATE TABLE nowait (id int);
      CREATE TABLE lastval (source text);
      COMMENT ON TABLE t IS 'xmin, xmax, pg_current_xact_id()';
      CREATE FUNCTION source() RETURNS text LANGUAGE plpgsql AS $$
      BEGIN RETURN 'public.t'; /* EXECUTE pg_sleep(1) */ END $$;
    rows: { t: [{ id: 1, offset: 5 }] }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
branches:
  transaction-ids:
    steps:
      - A: INSERT INTO t (id) VALUES (2)
      - B: INSERT INTO t (id) VALUES (3)
      - { A: SELECT count(*) FROM t, expect: { rows: [[3]] } }
      - A: COMMIT
  views:
    steps:
      - { B: SELECT 'pg_locks' /* not pg_stat_activity */, expect: { rows: [[pg_locks]] } }
      - A: COMMIT
  settings:
    steps:
      - A: SAVEPOINT s
      - A: UPDATE t SET role = 'execute, discard, set_config' -- SET TIME ZONE
      - B: SELECT 1
      - { A: SELECT count(*) FROM t, expect: { rows: [[1]] } }
      - A: COMMIT
  nowait:
    steps:
      - A: LOCK nowait
      - { B: TRUNCATE nowait -- nowait, expect: { blocked: A, tag: TRUNCATE TABLE } }
      - A: COMMIT
  advisory-locks:
    steps:
      - A: SELECT pg_advisory_xact_lock(1)
      - { B: SELECT pg_advisory_xact_lock(1), expect: { blocked: A } }
      - A: SELECT 'pg_advisory_xact_lock_shared(1)'
      - A: COMMIT
  timeouts:
    steps:
      - A: UPDATE t SET txid = 1
      - B: BEGIN
      - B: SAVEPOINT "s" -- before the timeout
      - B: SET LOCAL lock_timeout = '1ms'
      - B: ROLLBACK TO s /* without the timeout */
      - B: RELEASE s
      - { B: UPDATE t SET role = 'lock_timeout', expect: { blocked: A, count: 1 } }
      - advance: 1s
      - A: COMMIT
      - B: COMMIT
  keyword-as-column:
    steps:
      - A: UPDATE t SET txid = 1
      - { B: SELECT txid FROM t WHERE t.offset = 5 FOR UPDATE, expect: { blocked: A, rows: [[1]] } }
      - A: COMMIT
  public:
    steps:
      - A: INSERT INTO lastval (source) SELECT source() RETURNING *
        expect: { rows: [[public.t]] }
      - { A: SELECT note FROM public.t, expect: { rows: [[see public.t]] } }
      - A: COMMIT
