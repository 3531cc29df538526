// A background job often ignores its result, as in `pool.query(sql).catch(log)`. If that query succeeds, none of the
// program's code runs, so its memory cannot depend on whether the reply came before or after another one. Without that
// knowledge, each firing of two timers would double the states of a search.

import type { Pool, PoolClient, QueryResult } from 'pg';
import { findSqlTraits } from '../../explore/reply-cache/sql-traits.ts';
import { effectsOf } from '../../servers/postgres/sql/statement-effects.ts';
import { buildDefinitions } from '../../simulator/engine/world/databases.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import { getSocket } from '../postgres/pool.ts';
import type { ProgramSession } from '../postgres/session.ts';

interface WatchedQuery {
  onRead(): void;
  onResult(result: QueryResult): void;
}

const watchedQueries = new WeakMap<object, WatchedQuery>();

/** The language reads a promise's `constructor` for every way to get its value: `await`, `then`, `Promise.all` and so on. */
const watchedPrototype: object = Object.create(Promise.prototype, {
  constructor: {
    get(this: object) {
      watchedQueries.get(this)?.onRead();
      return Promise;
    },
  },
  catch: {
    writable: true,
    value(this: Promise<QueryResult>, onError: (error: unknown) => never) {
      const query = watchedQueries.get(this);
      if (!query) return this.then(undefined, onError);
      const passOn = (result: QueryResult) => {
        query.onResult(result);
        return result;
      };
      watchedQueries.delete(this);
      const caught = this.then(passOn, onError);
      watchedQueries.set(this, query);
      return watchPromise(caught, query);
    },
  },
});

function watchPromise<T extends object>(promise: T, query: WatchedQuery): T {
  watchedQueries.set(promise, query);
  return Object.setPrototypeOf(promise, watchedPrototype);
}

/**
 * Finds the replies that a program cannot have noticed. A reply also returns a client to the pool, so this ends for good
 * once the program could tell the clients apart: it uses anything but `pool.query()`, or SQL that involves session state.
 */
export class UnreadReplies {
  readonly instance: ProgramInstance;
  readonly pool: Pool;
  /** The pool for the program. */
  readonly watchedPool: Pool;
  #isWatching = true;

  constructor(instance: ProgramInstance, pool: Pool) {
    this.instance = instance;
    this.pool = pool;
    const { query } = pool;
    const watchedQuery = (...parameters: unknown[]) =>
      this.#query(parameters, () => Reflect.apply(query, pool, parameters));
    this.watchedPool = new Proxy(pool, {
      get: (_, key) => {
        if (key === 'query' && pool.query === query) return watchedQuery;
        this.#stop();
        return Reflect.get(pool, key);
      },
      set: (_, key, value) => {
        this.#stop();
        return Reflect.set(pool, key, value);
      },
    });
  }

  #query(parameters: readonly unknown[], send: () => Promise<QueryResult>): Promise<QueryResult> {
    this.#notice();
    this.#isWatching &&= isPlainQuery(parameters);
    const promise = send();
    // In a full pool, a reply starts the next query.
    this.#isWatching &&= this.pool.waitingCount <= this.pool.idleCount;
    if (!this.#isWatching) return promise;
    const { history, process } = this.instance;
    let isRead = false;
    let hasSettled = false;
    return watchPromise(promise, {
      onRead: () => {
        isRead = true;
        this.#notice();
      },
      onResult: (result) => {
        // Rows go through type parsers, which may be the program's.
        const isUnread = !isRead && !hasSettled && this.#isWatching && result?.rows?.length === 0;
        hasSettled = true;
        if (isUnread && hasEqualSessions(process.world.options.scenario)) history.markUnread();
      },
    });
  }

  #stop(): void {
    this.#notice();
    this.#isWatching = false;
  }

  /** The order of the idle clients is the last trace of the order of the replies. The clients are interchangeable. */
  #notice(): void {
    if (!this.instance.history.noticeUnread()) return;
    const numberOf = (client: PoolClient) => (getSocket(client).host as ProgramSession).number;
    const idle: { client: PoolClient }[] = Reflect.get(this.pool, '_idle');
    idle.sort((one, other) => numberOf(other.client) - numberOf(one.client));
  }
}

function isPlainQuery([text, values = [], callback]: readonly unknown[]): boolean {
  return (
    typeof text === 'string' && Array.isArray(values) && !callback && !/;\s*\S/.test(text) && effectsOf(text).isPlain
  );
}

const resultsByScenario = new WeakMap<Scenario, boolean>();

/** A search starts again, with a new scenario object, if a later statement changes the SQL traits. */
function hasEqualSessions(scenario: Scenario): boolean {
  const leavesState = ([, definition]: readonly [string, string]) => {
    const { mayLeaveSessionState, localSettings } = effectsOf(definition);
    return mayLeaveSessionState || localSettings.length > 0;
  };
  const result =
    resultsByScenario.get(scenario) ??
    !(findSqlTraits(scenario).observesSessions || buildDefinitions(scenario, undefined)?.some(leavesState));
  resultsByScenario.set(scenario, result);
  return result;
}
