import type { DeliveredRecord } from '../../src/common/model/external-handler.ts';
import type { SqlValue } from '../../src/common/model/sql.ts';
import {
  type FakeContext,
  type FakeHandler,
  inboxHandler,
  type Query,
  queryOn,
  saveHistory,
  tryInbox,
} from './fake-program.ts';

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

const eventOf = ({ value }: DeliveredRecord): Record<string, string> => JSON.parse(value ?? '');
const withEvent =
  (change: (event: Record<string, string>) => object): FakeHandler =>
  async (record, context) =>
    inboxHandler({ ...record, value: JSON.stringify(change(eventOf(record))) }, context);

async function inTransaction(query: Query, statement: string, ...values: SqlValue[]) {
  await query('BEGIN');
  try {
    const { rows } = await query(statement, ...values);
    await query('COMMIT');
    return rows;
  } catch (error) {
    await query('ROLLBACK').catch(() => {});
    throw error;
  }
}

const isStored = async (query: Query, record: DeliveredRecord) =>
  (await inTransaction(query, 'SELECT 1 FROM inbox WHERE event_id = $1', eventOf(record).event_id ?? null)).length > 0;

const skipsIf =
  (condition: string, ...fields: string[]): FakeHandler =>
  async (record, context) => {
    const values = fields.map((field) => eventOf(record)[field] ?? null);
    const { rows } = await context.query(`SELECT 1 FROM history_events WHERE ${condition}`, ...values);
    return rows.length > 0 ? 'already-applied' : inboxHandler(record, context);
  };

/** Answers `outcome` if the handler throws an error whose message matches. */
const answering =
  (pattern: RegExp, outcome: Awaited<ReturnType<FakeHandler>>): FakeHandler =>
  (...args) =>
    inboxHandler(...args).catch((error: Error) => (pattern.test(error.message) ? outcome : Promise.reject(error)));

const exit = { kind: 'exited', code: 1, signal: null } as const;

/** Like `pool.query` of node-postgres: it closes the connection after any error, and opens another for the next query. */
function poolQuery({ host }: FakeContext): Query {
  let session = host.connect();
  let query = queryOn(() => session);
  return (...args) =>
    query(...args).catch((error) => {
      session.close();
      session = host.connect();
      query = queryOn(() => session);
      throw error;
    });
}

/** Relies on error 23505 to find a duplicate, and answers `unknown` if its ROLLBACK fails. */
const catchingConflict =
  ({ commitsMarker }: { commitsMarker: boolean }): FakeHandler =>
  async (record, { query }) => {
    await query('BEGIN');
    try {
      await query(plainInsert, eventOf(record).event_id ?? null);
      if (commitsMarker) await query('COMMIT').then(() => query('BEGIN'));
      await saveHistory(query, record);
      await query('COMMIT');
      return 'applied';
    } catch (error) {
      await query('ROLLBACK');
      if ((error as Error).message !== '23505') throw error;
      return 'already-applied';
    }
  };

export const correct = {
  needsRollback: catchingConflict({ commitsMarker: false }),
  rollsBackAfterReconnect: (record, context) =>
    inboxHandler(record, context).catch(async (error) => {
      await context.query('ROLLBACK');
      throw error;
    }),
  closesOnError: perProcess((context) => {
    const query = poolQuery(context);
    return async (record) => {
      await query('BEGIN');
      const isNew = await tryInbox(query, record);
      if (isNew) await saveHistory(query, record);
      await query('COMMIT');
      return isNew ? 'applied' : 'already-applied';
    };
  }),
  readsAfterwards: async (record, context) => {
    const outcome = await inboxHandler(record, context);
    await isStored(context.query, record).catch(() => {});
    return outcome;
  },
  readsFirst: async (record, context) =>
    (await isStored(context.query, record)) ? 'already-applied' : inboxHandler(record, context),
  checksTablesAtStart: perProcess(({ query }) => {
    const started = inTransaction(query, 'SELECT count(*) FROM inbox');
    return (...args) =>
      started.then(
        () => inboxHandler(...args),
        () => exit,
      );
  }),
  rollsBackAfterAnswer: edited(/ROLLBACK/, async (send) => {
    setImmediate(() => void send().catch(() => {}));
    return empty;
  }),
  rejectsInvalid: answering(/JSON|null|^2[23]/, 'rejected'),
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
  answersFromSnapshot: async ({ value }, { query }) => {
    const { rows } = await query(
      `WITH marker AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id),
         saved AS (INSERT INTO history_events SELECT event_id, $2, $3, $4, $5 FROM marker)
         SELECT 1 FROM inbox WHERE event_id = $1`,
      ...Object.values<string>(JSON.parse(value ?? '')),
    );
    return rows.length === 0 ? 'applied' : 'already-applied';
  },
  swapsStatuses: withEvent((event) => ({ ...event, from_status: event.to_status, to_status: event.from_status })),
  dropsTimeZone: withEvent((event) => ({ ...event, changed_at: event.changed_at?.slice(0, 19) })),
  lowersId: withEvent((event) => ({ ...event, event_id: event.event_id?.toLowerCase() })),
  defaultsStatus: withEvent((event) => ({ from_status: '', ...event })),
  concatenates: (record, context) =>
    inboxHandler(record, {
      ...context,
      query: (text, ...values) => context.query(text.replace(/\$(\d)/g, (_, number) => `'${values[number - 1]}'`)),
    }),
  hidesCommitError: async (record, context) => {
    if (await isStored(context.query, record)) return 'already-applied';
    const outcome = await edited(/COMMIT/, (send) => send().catch(() => empty))(record, context);
    await context.query('SELECT count(*) FROM history_events');
    return outcome;
  },
  highestOffset: perProcess(() => {
    let highest = -1;
    return async (record, context) => {
      if (record.offset <= highest) return 'already-applied';
      const outcome = await inboxHandler(record, context);
      highest = record.offset;
      return outcome;
    };
  }),
  anyConstraint: answering(/^23/, 'already-applied'),
  skipsUnreadable: answering(/JSON/, 'already-applied'),
  exitsOnUnreadable: answering(/JSON/, exit),
  rejectsOnError: answering(/^53200$/, 'rejected'),
  lockTimeoutIsDuplicate: answering(/^55P03$/, 'already-applied'),
  leaksOnDuplicate: perProcess(() => {
    let free = 10;
    return async (record, context) => {
      if (free === 0) throw new Error('the pool is empty');
      const outcome = await inboxHandler(record, context);
      if (outcome === 'already-applied') free--;
      return outcome;
    };
  }),
  rejectsIfReadOnly: answering(/^25006$/, 'rejected'),
  retriesInAutocommit: (...args) => inboxHandler(...args).catch(() => edited(/^[A-Z]+$/, async () => empty)(...args)),
  remembersMarkerInRetry: async (record, context) => {
    let isNew = false;
    const attempt = () =>
      edited(/INTO inbox/, async (send) => {
        const result = await send();
        isNew ||= result.rows.length > 0;
        return result;
      })(record, context);
    await attempt().catch(attempt);
    return isNew ? 'applied' : 'already-applied';
  },
  savesDuplicateToo: async (record, context) => {
    const outcome = await inboxHandler(record, context);
    await context.query(
      'UPDATE history_events SET to_status = $2 WHERE event_id = $1',
      ...['event_id', 'to_status'].map((name) => eventOf(record)[name] ?? null),
    );
    return outcome;
  },
  conflictIsDuplicate: answering(/^40001$/, 'already-applied'),
  exitsAtBegin: async (record, context) => {
    if (!(await context.query('BEGIN').catch(() => null))) return exit;
    return edited(/BEGIN/, async () => empty)(record, context);
  },
  retriesRunOut: async (...args) => {
    for (let attempt = 0; attempt < 3; attempt++) {
      const outcome = await inboxHandler(...args).catch(() => null);
      if (outcome) return outcome;
    }
    return 'applied';
  },
  sameTransition: skipsIf(
    'ticket_id = $1 AND from_status = $2 AND to_status = $3',
    'ticket_id',
    'from_status',
    'to_status',
  ),
  skipsOlder: skipsIf('ticket_id = $1 AND changed_at > $2', 'ticket_id', 'changed_at'),
  overwrites: async (record, { query }) => {
    await query('BEGIN');
    const isNew = await tryInbox(query, record);
    if (isNew) await saveHistory(query, record);
    else await query('UPDATE history_events SET changed_at = now()');
    await query('COMMIT');
    return isNew ? 'applied' : 'already-applied';
  },
  appliesUpsert: (...args) => correct.upserts(...args).then(() => 'applied' as const),
  savesThroughPool: (record, context) => {
    const pool = queryOn(() => context.host.connect());
    return inboxHandler(record, {
      ...context,
      query: (text, ...values) => (/history_events/.test(text) ? pool : context.query)(text, ...values),
    });
  },
  beginsOnPool: perProcess(({ host }) => {
    const pool = queryOn(() => host.connect());
    return (record, context) =>
      inboxHandler(record, {
        ...context,
        query: (text, ...values) => (/^[A-Z]+$/.test(text) ? pool : context.query)(text, ...values),
      });
  }),
  sendsAllThroughPool: perProcess((context) => {
    const query = poolQuery(context);
    return (record) => inboxHandler(record, { ...context, query });
  }),
  splitsAndCatchesConflict: catchingConflict({ commitsMarker: true }),
  commitsAfterSavepoint: (record, context) =>
    edited(/history_events/, async (send) => {
      await context.query('SAVEPOINT s');
      return send().catch(() => context.query('ROLLBACK TO s'));
    })(record, context),
  keepsLatestRow: async (record, context) => {
    const outcome = await inboxHandler(record, context);
    await context.query('DELETE FROM history_events WHERE event_id <> $1', eventOf(record).event_id ?? null);
    return outcome;
  },
  twelveHours: withEvent((event) => ({ ...event, changed_at: event.changed_at?.replace('T17', 'T05') })),
  answersFirst: edited(/COMMIT/, async (send) => {
    setImmediate(() => void send().catch(() => {}));
    return empty;
  }),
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
