// A model-written family of small handlers: each body is combined with keys, transactions and locks.

export interface Handler {
  readonly name: string;
  readonly schema: string;
  /** Lines of the `handler` program: SQL, `if row`, `if no row` and `end`. */
  readonly lines: readonly string[];
}

/** The lines of a handler, and the functions or triggers that they need. */
type Bodies = Readonly<Record<string, readonly [lines: readonly string[], definitions?: string]>>;

export const tables = ['payments', 'totals', 'runs'];
export const initialRowsSql = 'INSERT INTO totals VALUES (1, 0)';

/** Each run ends with this. Otherwise a lost update would look like a schedule in which only one instance ran. */
export const logRunSql = (outcome: 'done' | 'error') => `INSERT INTO runs VALUES ('${outcome}')`;

/** All rows as one line of text. */
export const stateSql = `concat_ws(' ', ${tables.map(
  (table) => `'${table}', (SELECT string_agg(t::text, '' ORDER BY t::text) FROM ${table} t)`,
)})`;

const routine = (head: string, body: string) =>
  `CREATE ${head} LANGUAGE plpgsql AS $$ DECLARE seen int; BEGIN ${body}; END $$;`;
const inFunction = (body: string) => [['SELECT handle()'], routine('FUNCTION handle() RETURNS void', body)] as const;
const trigger = (when: string, body: string) => `${routine('FUNCTION react() RETURNS trigger', `${body}; RETURN NEW`)}
  CREATE TRIGGER react ${when} INSERT ON payments FOR EACH ROW EXECUTE FUNCTION react();`;

const find = 'SELECT 1 FROM payments WHERE id = 1';
const pay = 'INSERT INTO payments VALUES (1)';
const payIfNew = `INSERT INTO payments SELECT 1 WHERE NOT EXISTS (${find})`;
const checkAndPay = `IF NOT EXISTS (${find}) THEN ${pay}; END IF`;
const read = 'SELECT n FROM totals WHERE id = 1';
const set = (value: string) => `UPDATE totals SET n = ${value} WHERE id = 1`;
const increment = set('n + 1');
const lock = 'pg_advisory_xact_lock(1)';
const tryLock = 'pg_try_advisory_xact_lock(1)';

const basicDeduplication: Bodies = {
  'check then insert': [[find, 'if no row', pay, 'end']],
  'NOT EXISTS': [[payIfNew]],
};

const deduplication: Bodies = {
  ...basicDeduplication,
  'ON CONFLICT': [[`${pay} ON CONFLICT DO NOTHING`, 'if row', increment, 'end']],
  'delete then insert': [['DELETE FROM payments WHERE id = 1', pay]],
  CTE: [[`WITH fresh AS (${payIfNew} ON CONFLICT DO NOTHING RETURNING 1) ${increment} AND EXISTS (TABLE fresh)`]],
  MERGE: [['MERGE INTO payments p USING (VALUES (1)) v(id) ON p.id = v.id WHEN NOT MATCHED THEN INSERT VALUES (1)']],
  function: inFunction(checkAndPay),
  EXCEPTION: inFunction(`${increment}; ${pay}; EXCEPTION WHEN unique_violation THEN NULL`),
  trigger: [[pay], trigger('BEFORE', `IF EXISTS (${find}) THEN RETURN NULL; END IF`)],
};

const basicCounters: Bodies = {
  increment: [[increment]],
  'read then write': [[read, set(':n + 1')]],
};

const counters: Bodies = {
  ...basicCounters,
  'FOR UPDATE then write': [[`${read} FOR UPDATE`, set(':n + 1')]],
  'compare and set': [[read, `${set(':n + 1')} AND n = :n`]],
  'counter in a subquery': [[set(`(${read}) + 1`)]],
  'counter in a locking CTE': [[`WITH old AS (${read} FOR UPDATE) UPDATE totals SET n = old.n + 1 FROM old`]],
  upsert: [['INSERT INTO totals VALUES (2, 1) ON CONFLICT (id) DO UPDATE SET n = totals.n + 1']],
  'counter in MERGE': [[`MERGE INTO totals USING (${read}) s ON id = 1 WHEN MATCHED THEN UPDATE SET n = s.n + 1`]],
  'counter in a procedure': [['CALL handle()'], routine('PROCEDURE handle()', `seen := (${read}); ${set('seen + 1')}`)],
  'recount in a trigger': [[pay], trigger('AFTER', set('(SELECT count(*) FROM payments)'))],
};

/** The result of these depends on what the other instance does in the middle of a statement. */
const innerSteps: Bodies = {
  'lock in the statement': [[`INSERT INTO payments SELECT 1 FROM ${lock} WHERE NOT EXISTS (${find})`]],
  'row lock in the statement': [[`${payIfNew} AND EXISTS (${read} FOR UPDATE)`]],
  'try-lock in the statement': [[`${payIfNew} AND ${tryLock}`]],
  'SKIP LOCKED in the statement': [[`${payIfNew} AND EXISTS (${read} FOR UPDATE SKIP LOCKED)`]],
  'try-lock before the statement': [[`SELECT 1 WHERE ${tryLock}`, 'if row', payIfNew, 'end']],
  'claim with SKIP LOCKED': [
    [`${increment} AND id IN (SELECT id FROM totals WHERE n = 0 FOR UPDATE SKIP LOCKED)`, 'if row', pay, 'end'],
  ],
  'lock in a function': inFunction(`PERFORM ${lock}; ${checkAndPay}`),
  'table lock in a function': inFunction(`LOCK TABLE payments IN EXCLUSIVE MODE; ${checkAndPay}`),
  'try-lock in a function': inFunction(`IF ${tryLock} THEN ${checkAndPay}; END IF`),
  'lock in a trigger': [[payIfNew], trigger('BEFORE', `PERFORM ${lock}`)],
  'lock upgrade in a function': inFunction(`PERFORM FROM totals FOR SHARE; ${increment}`),
  'two reads in a function': inFunction(
    'seen := (SELECT count(*) FROM payments); INSERT INTO payments VALUES (seen); INSERT INTO payments SELECT count(*) FROM payments',
  ),
};

const keys = { 'no key': '', key: 'PRIMARY KEY', 'deferred key': 'UNIQUE DEFERRABLE INITIALLY DEFERRED' };

/** The lines before the body. If there are any, COMMIT follows the body. */
const openings = {
  autocommit: [],
  transaction: ['BEGIN'],
  'advisory lock': ['BEGIN', `SELECT ${lock}`],
  'table lock': ['BEGIN', 'LOCK TABLE totals IN EXCLUSIVE MODE'],
  'REPEATABLE READ': ['BEGIN ISOLATION LEVEL REPEATABLE READ'],
  SERIALIZABLE: ['BEGIN ISOLATION LEVEL SERIALIZABLE'],
};

function combine(bodies: Bodies, keyNames: (keyof typeof keys)[], openingNames: (keyof typeof openings)[]): Handler[] {
  return Object.entries(bodies).flatMap(([body, [lines, definitions = '']]) =>
    keyNames.flatMap((key) =>
      openingNames.map((opening) => ({
        name: `${body}, ${key}, ${opening}`,
        schema: `CREATE TABLE payments (id int ${keys[key]}); CREATE TABLE totals (id int PRIMARY KEY, n int);
          CREATE TABLE runs (outcome text); ${initialRowsSql}; ${definitions}`,
        lines: opening === 'autocommit' ? lines : [...openings[opening], ...lines, 'COMMIT'],
      })),
    ),
  );
}

export const handlers: readonly Handler[] = [
  ...combine(deduplication, ['no key', 'key'], ['autocommit', 'transaction']),
  ...combine(deduplication, ['no key'], ['advisory lock']),
  ...combine({ ...counters, ...innerSteps }, ['no key'], ['autocommit', 'transaction']),
  ...combine(
    { ...basicDeduplication, ...basicCounters },
    ['no key'],
    ['table lock', 'REPEATABLE READ', 'SERIALIZABLE'],
  ),
  ...combine(basicDeduplication, ['deferred key'], ['autocommit', 'transaction']),
];
