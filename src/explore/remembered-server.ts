import { assert, present } from '../base/assert.js';
import { type Instant, scenarioStart } from '../base/time.js';
import type { RowChange } from '../model/sql.js';
import {
  type Answer,
  type Database,
  type DatabaseServer,
  EngineRefusal,
  type Executed,
  type Replica,
  type Resumed,
  type SavedState,
  type TableRows,
} from '../postgres/ports.js';
import { refusedBeside } from '../postgres/sessions/refused-beside.js';
import { AskedServer } from './asked-server.js';
import { RememberedSession, type Remembering } from './remembered-session.js';
import { firstState, ServerAnswers } from './server-answers.js';
import { done, type Question, type ServerState, type TellsStates, textsOf, type Unasked } from './server-state.js';
import { sessionKey } from './session-key.js';

const isBegin = /^\s*begin\s*;?\s*$/i;
const isEnd = /^\s*(commit|rollback)\s*;?\s*$/i;

/**
 * A PostgreSQL that is never asked the same question twice: {@link ServerAnswers} has what it has answered. It serves one set
 * of databases: a reset goes back to where they were new.
 */
export class RememberedServer implements DatabaseServer, TellsStates, Remembering {
  readonly #asked: AskedServer;
  readonly #answers: ServerAnswers;
  readonly #sessions = new Map<string, RememberedSession>();
  /** How many databases there are since the last reset. */
  #made = 0;
  #start: ServerState | null = null;
  #here: ServerState | null = null;
  #clock: Instant = scenarioStart;
  /** What has been asked since {@link takeAsked}; null once an answer has depended on what sessions are about to do. */
  #recent: Question[] | null = [];

  constructor(server: DatabaseServer) {
    this.#asked = new AskedServer(server);
    this.#answers = new ServerAnswers(this.#asked);
  }

  /** How often the server was asked for something that was not known. */
  get questions(): number {
    return this.#answers.questions;
  }

  /** See {@link TellsStates}. */
  get state(): number {
    return this.#here?.id ?? firstState;
  }

  get openSessions(): TellsStates['openSessions'] {
    const { open = [] } = this.#here ?? {};
    return [...this.#sessions.keys()].map((key) => ({ key, holds: open.some(({ session }) => session === key) }));
  }

  takeAsked(): readonly Question[] | null {
    const asked = this.#recent;
    this.#recent = [];
    return asked;
  }

  answerIn(state: number, question: Question): ReturnType<TellsStates['answerIn']> {
    return this.#answers.answerIn(state, question);
  }

  async findAnswers(unasked: readonly Unasked[]): Promise<void> {
    await this.#answers.findAnswers(unasked);
    this.#asked.startFrom(this.#here);
  }

  rowsIn(state: number): number {
    return this.#answers.rowsIn(state);
  }

  async createDatabase(name: string, definition: string): Promise<Database> {
    const known = this.#asked.known(this.#made, name, definition);
    assert(known || this.#made === this.#asked.databases.length, `another database ${name} than is remembered`);
    const { initial } = known ?? (await this.#asked.define(name, definition));
    this.#made++;
    return {
      name,
      initial,
      session: (session) => new RememberedSession(session, name, this),
      tables: () => this.#read(name),
    };
  }

  async #read(database: string): Promise<readonly TableRows[]> {
    const here = await this.#known();
    const known = here.tables.get(database);
    if (known) return known;
    await this.#asked.bringTo(here);
    // Reading parks what is open, and that may cost it something.
    this.#asked.lose();
    const tables = await this.#asked.database(database).tables();
    here.tables.set(database, tables);
    return tables;
  }

  async createReplica(name: string): Promise<Replica> {
    throw new EngineRefusal('saved-state', [name]);
  }

  setClock(now: Instant): void {
    this.#clock = now;
  }

  save(): Promise<SavedState> {
    throw new EngineRefusal('saved-state', []);
  }

  restore(): Promise<void> {
    throw new EngineRefusal('saved-state', []);
  }

  async reset(): Promise<void> {
    this.#made = 0;
    this.#clock = scenarioStart;
    this.#sessions.clear();
    this.#here = this.#start;
    this.#asked.startFrom(this.#start);
  }

  /** Others are about to use the server. What it has answered stays known. */
  leave(): void {
    this.#asked.leave();
  }

  /** The server itself stays as it is: it belongs to whoever has opened it. */
  async close(): Promise<void> {}

  open(session: RememberedSession): string {
    for (let number = 0; ; number++) {
      const key = sessionKey(session.database, session.name, number);
      if (this.#sessions.has(key)) continue;
      this.#sessions.set(key, session);
      return key;
    }
  }

  async ask(session: RememberedSession, asked: Pick<Question, 'kind' | 'text' | 'parameters'>): Promise<Executed> {
    this.#checkBeside(session, asked);
    const here = await this.#known();
    const idle = this.#idly(session, asked, here);
    if (idle) return idle;
    const { key, database, begun } = session;
    const question = { ...asked, session: key, database, begins: begun, clock: this.#clock };
    this.#recent?.push(question);
    const known = this.#answers.find(here, question);
    const found = known ?? (await this.#answers.ask(here, question));
    if ('refusal' in found) throw found.refusal;
    this.#here = found.to;
    if (known && !found.isIdle) this.#asked.passOver(question, found.to);
    if (!found.isIdle) session.begun = null;
    const resumed = found.reply.resumed.map(({ session: other, database: _, ...rest }) => ({
      ...(rest as Omit<Resumed, 'session'>),
      session: present(this.#sessions.get(other), `session ${other}`),
    }));
    return { ...found.reply, answer: this.#inOrder(found.reply.answer), resumed };
  }

  /** The server itself does not know of transactions that hold nothing, and would let pass what it refuses beside them. */
  #checkBeside(session: RememberedSession, { kind, text }: Pick<Question, 'kind' | 'text'>): void {
    const reason = kind === 'execute' ? refusedBeside(text) : null;
    if (!reason) return;
    this.#recent = null;
    const other = [...this.#sessions.values()].find((each) => each !== session && each.begun !== null);
    if (other) throw new EngineRefusal(reason, [session.name, other.name]);
  }

  /** Names those whom a statement waits for in the order in which they were opened; the server may have met them in another. */
  #inOrder(answer: Answer): Answer {
    if (answer.kind !== 'blocked' || answer.by.length < 2) return answer;
    const opened = [...this.#sessions.values()].map(({ name }) => name);
    return { ...answer, by: answer.by.toSorted((one, other) => opened.indexOf(one) - opened.indexOf(other)) };
  }

  /** Ends a session. One that has nothing open and has left nothing behind ends unnoticed. */
  async end(session: RememberedSession): Promise<readonly Resumed[]> {
    const { key } = session;
    const { open = [], traces } = this.#here ?? {};
    const isKnown = open.some((each) => each.session === key) || traces?.has(key) === true;
    const { resumed } = isKnown ? await this.ask(session, { kind: 'close', text: '', parameters: [] }) : done('');
    this.#sessions.delete(key);
    return resumed;
  }

  /** It is a question like others to the server, and is not remembered. */
  async uncommitted({ key }: RememberedSession): Promise<readonly RowChange[]> {
    const here = await this.#known();
    if (!here.open.some(({ session }) => session === key)) return [];
    await this.#asked.bringTo(here);
    return this.#asked.uncommitted(key);
  }

  /** A transaction that begins or ends without holding anything is nobody's business but its own. */
  #idly(
    session: RememberedSession,
    { kind, text }: Pick<Question, 'kind' | 'text'>,
    { open }: ServerState,
  ): Executed | null {
    if (kind !== 'execute' || open.some((each) => each.session === session.key)) return null;
    if (session.begun === null) {
      if (!isBegin.test(text)) return null;
      session.begun = this.#clock;
      return { ...done('BEGIN'), transaction: 'open' };
    }
    const [, end] = isEnd.exec(text) ?? [];
    if (end === undefined) return null;
    session.begun = null;
    return done(end.toUpperCase());
  }

  async #known(): Promise<ServerState> {
    if (this.#here) return this.#here;
    const saved = await this.#asked.save();
    const rows = textsOf(this.#asked.databases);
    const start = this.#answers.merged({
      quiet: { saved, since: [] },
      rows,
      open: [],
      waiting: [],
      traces: new Map(),
      drawn: [],
    });
    this.#asked.arrive(start);
    this.#start = start;
    this.#here = start;
    return start;
  }
}
