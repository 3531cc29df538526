/** Functions, a procedure, a trigger and a view, with their tables. */
export const compoundSchema = `
CREATE TABLE totals (id int PRIMARY KEY, n int NOT NULL);
CREATE TABLE marks (id int PRIMARY KEY, code int UNIQUE);
CREATE TABLE notes (id int, n bigint);
CREATE TABLE orders (id int PRIMARY KEY, total int REFERENCES totals);
CREATE VIEW small_totals AS SELECT * FROM totals WHERE n < 2;
CREATE FUNCTION stable_sum() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT sum(n) FROM totals';
CREATE FUNCTION volatile_sum() RETURNS bigint LANGUAGE sql AS 'SELECT sum(n) FROM totals';
CREATE FUNCTION add_totals(one int, other int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE seen text := stable_sum();
BEGIN
  UPDATE totals SET n = n + 1 WHERE id = one;
  seen := concat(seen, ' ', stable_sum());
  UPDATE totals SET n = n + 10 WHERE id = other;
  RETURN concat(seen, ' ', stable_sum());
END $$;
CREATE FUNCTION try_marks(mark int) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO marks VALUES (mark);
  RETURN true;
EXCEPTION WHEN unique_violation THEN RETURN false;
END $$;
CREATE PROCEDURE write_notes(note int) LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(note);
  INSERT INTO notes SELECT note, count(*) FROM notes;
  UPDATE totals SET n = n + 1 WHERE id = 1;
END $$;
CREATE FUNCTION count_order() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE totals SET n = (SELECT count(*) FROM orders) WHERE id = NEW.total;
  RETURN NULL;
END $$;
CREATE TRIGGER count_order AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION count_order();
`;

/**
 * Statements that read, write or lock something before their wait or after it. `id` and `other` are 1 and 2, in any
 * order. Each statement blocks a copy of itself.
 */
export const compoundStatements = (id: number, other: number): string[] => [
  `MERGE INTO marks USING (VALUES (${id})) v(id) ON marks.id = v.id WHEN NOT MATCHED THEN INSERT VALUES (v.id)`,
  `MERGE INTO totals t USING (VALUES (${id})) v(id) ON t.id = v.id
     WHEN MATCHED AND n = 0 THEN UPDATE SET n = 5 WHEN MATCHED THEN UPDATE SET n = n * 2`,
  `WITH fresh AS (INSERT INTO marks VALUES (${id}) ON CONFLICT DO NOTHING RETURNING id)
     UPDATE totals SET n = n + 1 FROM fresh WHERE totals.id = ${other}`,
  `WITH old AS (SELECT n FROM totals WHERE id = ${id}) UPDATE totals SET n = old.n + 1 FROM old WHERE id = ${id}`,
  `WITH gone AS (DELETE FROM notes WHERE id = ${id} RETURNING n) INSERT INTO notes SELECT ${id}, n + 1 FROM gone`,
  `INSERT INTO notes SELECT ${id}, (SELECT count(*) FROM notes) FROM pg_advisory_xact_lock(${id})`,
  `INSERT INTO marks VALUES (${id}, 7)`,
  `INSERT INTO marks SELECT unnest(ARRAY[${id}, ${other}]) ON CONFLICT DO NOTHING`,
  `INSERT INTO orders VALUES (${id}, 1)`,
  'UPDATE totals SET n = n + 1 WHERE id IN (SELECT id FROM totals WHERE n = 0 ORDER BY id LIMIT 1 FOR UPDATE)',
  `UPDATE totals SET n = (SELECT t.n + 1 FROM totals t WHERE t.id = totals.id) WHERE id = ${id}`,
  `UPDATE totals SET n = n + 1 WHERE id = ${id} RETURNING stable_sum(), volatile_sum()`,
  `UPDATE totals SET id = id + 10 WHERE id = ${id}`,
  `UPDATE small_totals SET n = n + 2 WHERE id = ${id}`,
  `SELECT * FROM totals ORDER BY id = ${id}, id OFFSET 1 FOR UPDATE`,
  `SELECT * FROM totals t JOIN notes USING (id) WHERE id = ${id} FOR UPDATE OF t`,
  `SELECT add_totals(${id}, ${other})`,
  `SELECT try_marks(${id})`,
  `CALL write_notes(${id})`,
  'DO $$ BEGIN LOCK TABLE marks IN EXCLUSIVE MODE; INSERT INTO marks SELECT count(*) + 10 FROM marks; END $$',
];

const add = (id: number) => `UPDATE totals SET n = n + 1 WHERE id = ${id}`;

/** Schedules in which a statement waits, and which the embedded engine must run to the end. */
export const compoundWaits: readonly (readonly [what: string, steps: readonly string[]])[] = [
  ...compoundStatements(1, 2).flatMap((text) => [
    [`after a commit: ${text}`, ['0 BEGIN', `0 ${text}`, `1 ${text}`, '0 COMMIT']] as const,
    [`after a rollback: ${text}`, ['0 BEGIN', `0 ${text}`, '1 BEGIN', `1 ${text}`, '0 ROLLBACK']] as const,
  ]),
  ['a function keeps its row locks', ['0 BEGIN', `0 ${add(2)}`, '1 SELECT add_totals(1, 2)', `0 ${add(1)}`]],
  [
    'a procedure keeps its advisory locks',
    ['0 BEGIN', `0 ${add(1)}`, '1 CALL write_notes(1)', '0 SELECT pg_advisory_xact_lock(1)'],
  ],
  [
    'an INSERT keeps its entry in the first unique index',
    [
      '0 BEGIN',
      '0 INSERT INTO marks VALUES (1, 7)',
      '1 INSERT INTO marks VALUES (2, 7)',
      '0 SELECT try_marks(3)',
      '0 INSERT INTO marks VALUES (2, 8)',
    ],
  ],
  [
    'a function that waits twice has three snapshots',
    ['0 BEGIN', `0 ${add(1)}`, '2 BEGIN', `2 ${add(2)}`, '1 SELECT add_totals(1, 2)', '0 COMMIT', '2 COMMIT'],
  ],
  [
    'the row versions of its snapshot are not pruned',
    [
      '0 BEGIN',
      '0 SELECT pg_advisory_xact_lock(1)',
      '1 SELECT (SELECT count(*) FROM totals) FROM pg_advisory_xact_lock(1)',
      `2 DO $$ BEGIN FOR i IN 1..300 LOOP ${add(1)}; END LOOP; END $$`,
      '0 SELECT 1',
      '2 SELECT sum(n) FROM totals',
    ],
  ],
  [
    'a foreign key check misses a new parent row with the same key',
    [
      '0 BEGIN',
      '0 DELETE FROM totals WHERE id = 1',
      '1 INSERT INTO orders VALUES (1, 1)',
      '0 INSERT INTO totals VALUES (1, 5)',
    ],
  ],
  [
    'a skipped duplicate stays skipped',
    [
      '0 BEGIN',
      "0 INSERT INTO inbox VALUES ('e3')",
      "1 INSERT INTO inbox VALUES ('e1'), ('e3') ON CONFLICT DO NOTHING",
      "2 DELETE FROM inbox WHERE event_id = 'e1'",
    ],
  ],
];
