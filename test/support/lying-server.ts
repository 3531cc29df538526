import type { Database, DatabaseServer, Session, SessionResult } from '../../src/servers/postgres/database.ts';

/** A server that passes one reply through `lie`: the reply to the first statement that matches `about`. */
export function lyingOnce(
  server: DatabaseServer,
  about: RegExp,
  lie: (truth: SessionResult) => SessionResult,
): DatabaseServer & { readonly hasLied: boolean } {
  let hasLied = false;
  const untrue = (session: Session): Session =>
    changed(session, {
      execute: async (statement, parameters) => {
        const truth = await session.execute(statement, parameters);
        if (hasLied || !about.test(statement)) return truth;
        hasLied = true;
        return lie(truth);
      },
    });
  const among = (database: Database): Database =>
    changed(database, { session: (name) => untrue(database.session(name)) });
  return changed(server as DatabaseServer & { readonly hasLied: boolean }, {
    createDatabase: async (name, definition) => among(await server.createDatabase(name, definition)),
    get hasLied() {
      return hasLied;
    },
  });
}

/** Overrides some members of an object. The other methods are still called on the original. */
function changed<T extends object>(object: T, others: Partial<T>): T {
  return new Proxy(object, {
    get: (target, name) => {
      const value: unknown = Reflect.get(name in others ? others : target, name);
      return typeof value === 'function' && !(name in others) ? value.bind(target) : value;
    },
  });
}
