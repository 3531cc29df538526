import { playScenario } from './bundled.mjs';

/**
 * What scenarios ask of PostgreSQL, in their order: each is played on `server` through a port that writes down what goes
 * through it. `schema`, `statement` and `reset` are asked as they are; `look` stands behind each step. Only those scenarios are
 * answered whose sessions never have two transactions open: the others cannot be asked of one connection.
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
  // Each branch begins with a reset, and needs it behind itself just as well.
  return { alone, asked: [...asked.slice(1), ...asked.slice(0, 1)] };
}

/** A server that writes down what it is asked. */
class Recording {
  asked = [];
  isAlone = true;
  #open = new Set();
  /** The sessions that the engine knows, by those of the server. */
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
    return { ...database, session: (name) => this.#session(database.session(name)) };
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
    const own = {
      name: session.name,
      begin: () => ask('BEGIN', [], session.begin()),
      execute: (text, parameters = []) => ask(text, parameters, session.execute(text, parameters)),
      commit: () => ask('COMMIT', [], session.commit()),
      rollback: () => ask('ROLLBACK', [], session.rollback()),
      raise: (code) => ask(`DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = '${code}'; END $$`, [], session.raise(code)),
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
    return resumed.map((each) => ({ ...each, session: this.#sessions.get(each.session) }));
  }
}
