import type { Database, DatabaseServer, Session, SessionResult } from '../../src/postgres/database.js';

/** A server that tells of one statement, the first that `about` fits, what `lie` makes of the truth. */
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

/** The same object, but for some of its members; methods that stay are called on the object itself. */
function changed<T extends object>(object: T, others: Partial<T>): T {
  return new Proxy(object, {
    get: (target, name) => {
      const value: unknown = Reflect.get(name in others ? others : target, name);
      return typeof value === 'function' && !(name in others) ? value.bind(target) : value;
    },
  });
}
