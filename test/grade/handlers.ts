import {
  type FakeContext,
  type FakeHandler,
  inboxHandler,
  type Query,
  queryOn,
  saveHistory,
} from '../support/fake-program.js';

type Edit = (send: (statement?: string) => ReturnType<Query>) => ReturnType<Query>;

const empty = { tag: '', columns: null, rows: [] };
const plainInsert = 'INSERT INTO inbox VALUES ($1) RETURNING event_id';

/** The correct handler, with an edit of the statements that match. */
function edited(pattern: RegExp, edit: Edit): FakeHandler {
  return (record, context) =>
    inboxHandler(record, {
      ...context,
      query: (statement, ...values) => {
        const send = (text = statement) => context.query(text, ...values);
        return pattern.test(statement) ? edit(send) : send();
      },
    });
}

function keyedBy(field: 'key' | 'offset'): FakeHandler {
  return (record, context) => {
    const value = JSON.stringify({ ...JSON.parse(record.value ?? ''), event_id: String(record[field]) });
    return inboxHandler({ ...record, value }, context);
  };
}

const ignoring = (code: string) => (error: Error) => (error.message === code ? empty : Promise.reject(error));
const isMarked = async (send: Parameters<Edit>[0]) =>
  (await send('SELECT 1 FROM inbox WHERE event_id = $1')).rows.length > 0;

const oneStatement: FakeHandler = async ({ value }, { query }) => {
  const { tag } = await query(
    `WITH marker AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)
     INSERT INTO history_events SELECT event_id, $2, $3, $4, $5 FROM marker`,
    ...Object.values<string>(JSON.parse(value ?? '')),
  );
  return tag === 'INSERT 0 1' ? 'applied' : 'already-applied';
};

export const correct = {
  inbox: inboxHandler,
  oneStatement,
  catchesConflict: edited(/INTO inbox/, (send) => send(plainInsert).catch(ignoring('23505'))),
  selectsAndCatches: edited(/INTO inbox/, async (send) =>
    (await isMarked(send)) ? empty : send(plainInsert).catch(ignoring('23505')),
  ),
  upserts: async ({ value }, { query }) => {
    const values = Object.values<string>(JSON.parse(value ?? ''));
    const upsert = 'ON CONFLICT (event_id) DO UPDATE SET event_id = $1 RETURNING old.event_id';
    await query('BEGIN');
    await query(`INSERT INTO inbox VALUES ($1) ${upsert}`, ...values.slice(0, 1));
    const { rows } = await query(`INSERT INTO history_events VALUES ($1, $2, $3, $4, $5) ${upsert}`, ...values);
    await query('COMMIT');
    return rows[0]?.[0] === null ? 'applied' : 'already-applied';
  },
  commitsDuplicate: edited(/ROLLBACK/, (send) => send('COMMIT')),
  retries: (record, context) => inboxHandler(record, context).catch(() => inboxHandler(record, context)),
} satisfies Record<string, FakeHandler>;

/** Gives each started process its own handler. */
function perProcess(create: (context: FakeContext) => FakeHandler): FakeHandler {
  const handlers = new WeakMap<FakeContext, FakeHandler>();
  return (record, context) => {
    const handler = handlers.get(context) ?? create(context);
    handlers.set(context, handler);
    return handler(record, context);
  };
}

export const wrong = {
  doesNothing: async () => 'applied',
  alwaysUnknown: () => Promise.reject(new Error('not implemented')),
  autocommits: edited(/^[A-Z]+$/, async () => empty),
  selects: edited(/INTO inbox/, async (send) => ((await isMarked(send)) ? empty : send(plainInsert))),
  offsetKey: keyedBy('offset'),
  ticketKey: keyedBy('key'),
  swallows: edited(/history_events/, (send) => send().catch(() => empty)),
  swallowsLostMarker: edited(/INTO inbox/, (send) => send().catch(ignoring('lost'))),
  needsRow: edited(/INTO inbox/, async (send) => {
    const result = await send();
    return result.rows.length > 0 ? result : Promise.reject(new Error('no rows'));
  }),
  failsOnConflict: edited(/INTO inbox/, (send) => send(plainInsert)),
  ignoresLostCommit: edited(/COMMIT/, (send) => send().catch(ignoring('lost'))),
  ignoresRefusedCommit: edited(/COMMIT/, (send) => send().catch(ignoring('53200'))),
  trustsOneStatement: (record, context) => oneStatement(record, context).catch(() => 'applied'),
  noInbox: (record, { query }) => saveHistory(query, record).then(() => 'applied'),
  neverApplied: (...args) => inboxHandler(...args).then(() => 'already-applied'),
  doubtsCommit: (...args) => inboxHandler(...args).then((outcome) => (outcome === 'applied' ? 'unknown' : outcome)),
  appliesConflict: (...args) => correct.catchesConflict(...args).then(() => 'applied'),
  appliesFoundMarker: (...args) => correct.selectsAndCatches(...args).then(() => 'applied'),
  cachesBeforeCommit: perProcess(() => {
    const seen = new Set<string | null>();
    return async (record, context) => {
      if (seen.has(record.value)) return 'already-applied';
      seen.add(record.value);
      return inboxHandler(record, context);
    };
  }),
  neverReconnects: perProcess(({ host }) => {
    const session = host.connect();
    return (record, context) => inboxHandler(record, { ...context, query: queryOn(() => session) });
  }),
  exitsOnError: (...args) => inboxHandler(...args).catch(() => ({ kind: 'exited', code: 1, signal: null })),
  noRollback: edited(/ROLLBACK/, async () => empty),
} satisfies Record<string, FakeHandler>;
