import { playScenario } from './lessons.mjs';

/**
 * Plays the scenarios on `server` and records their requests to PostgreSQL: `schema`, `statement`, `reset`, and a `look` at
 * the tables after each step. Returns only the scenarios that one connection can serve, with their requests.
 */
export async function recorded(scenarios, server) {
  const alone = [];
  const asked = [];
  for (const scenario of scenarios) {
    const recording = new Recording(server);
    const onEvent = ({ kind }) => {
      if (kind === 'step-ended') recording.asked.push({ kind: 'look' });
    };
    await playScenario(scenario, recording, { onEvent });
    if (!recording.isAlone) continue;
    alone.push(scenario);
    asked.push(...recording.asked);
  }
  // Each branch begins with a reset. The first one moves to the end, where it cleans up for the next round.
  return { alone, asked: [...asked.slice(1), ...asked.slice(0, 1)] };
}

/** A server that records its requests. */
class Recording {
  asked = [];
  isAlone = true;
  #open = new Set();
  /** Maps the server's sessions to their recording wrappers. */
  #sessions = new Map();

  constructor(server) {
    this.server = server;
  }

  reset() {
    this.asked.push({ kind: 'reset' });
    this.#open.clear();
    return this.server.reset();
  }

  setClock(now) {
    this.server.setClock(now);
  }

  async createDatabase(name, definition) {
    const database = await this.server.createDatabase(name, definition);
    const tables = database.initial.map(({ table }) => table);
    this.asked.push({ kind: 'schema', name, definition, tables });
    return this.#recorded(database);
  }

  async createReplica(name, primary) {
    this.isAlone = false;
    const replica = await this.server.createReplica(name, primary);
    return { ...this.#recorded(replica), replay: (count) => replica.replay(count) };
  }

  #recorded(database) {
    return { ...database, session: (name, scope) => this.#session(database.session(name, scope)) };
  }

  #session(session) {
    const ask = async (text, parameters, asking) => {
      this.asked.push({ kind: 'statement', text, parameters });
      const executed = await asking;
      if (executed.transaction === 'none') this.#open.delete(session);
      else this.#open.add(session);
      this.isAlone &&= this.#open.size < 2 && executed.answer.kind !== 'blocked';
      return { ...executed, resumed: this.#known(executed.resumed) };
    };
    /** @type {import('../../../src/servers/postgres/database.ts').Session} */
    const own = {
      name: session.name,
      notifications: session.notifications,
      begin: () => ask('BEGIN', [], session.begin()),
      execute: (text, parameters = []) => ask(text, parameters, session.execute(text, parameters)),
      commit: () => ask('COMMIT', [], session.commit()),
      rollback: () => ask('ROLLBACK', [], session.rollback()),
      raise: (code) => ask(`DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = '${code}'; END $$`, [], session.raise(code)),
      cancel: async (code, message) => this.#known(await session.cancel(code, message)),
      uncommitted: () => session.uncommitted(),
      close: async () => {
        if (this.#open.delete(session)) this.asked.push({ kind: 'statement', text: 'ROLLBACK', parameters: [] });
        return this.#known(await session.close());
      },
    };
    this.#sessions.set(session, own);
    return own;
  }

  #known(resumed) {
    return resumed.map((statement) => ({ ...statement, session: this.#sessions.get(statement.session) }));
  }
}
