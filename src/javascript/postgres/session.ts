import { Bug } from '../../common/base/assert.ts';
import type { HostReply, HostRequest, HostResult, HostSession } from '../../common/model/external-handler.ts';
import type { SqlOperation } from '../../common/model/names.ts';
import { sessionName } from '../../common/model/session-name.ts';
import type { SqlFailure, SqlNotice, SqlResult } from '../../common/model/sql.ts';
import type { ResumedStatement, SessionResult } from '../../servers/postgres/database.ts';
import { showParameter } from '../../servers/postgres/driver/binary-parameters.ts';
import { toHostResult } from '../../servers/postgres/driver/driver-reply.ts';
import { turnsOffSynchronousCommit } from '../../servers/postgres/sql/setting-changes.ts';
import { WireError } from '../../servers/wire/postgres/wire-error.ts';
import { encodeNotice } from '../../servers/wire/postgres-framing/messages.ts';
import type { Connection } from '../../simulator/engine/clients/connection.ts';
import { postgresDriver } from '../../simulator/engine/operations/client-library.ts';
import type { ClientLibrary, ServerResult } from '../../simulator/engine/operations/server-call.ts';
import { SqlCall } from '../../simulator/engine/operations/sql-call.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import { isUserLocation } from '../call-stack.ts';
import type { OperationSource } from '../instance/operation-source.ts';
import { mayReadApplicationName, setApplicationNameSql } from './application-name.ts';
import { type Holdings, mayChangeHoldings, readHoldings } from './session-holdings.ts';
import type { MemorySocket, SocketHost } from './socket.ts';

/** The name of a process's nth concurrent session, counted from 1. */
export function nameSession(process: string, number: number): string {
  return sessionName(process, number === 1 ? '' : String(number));
}

const dataException = '22000';

const lockRequests: Readonly<Record<string, 'try' | 'wait'>> = {
  'SELECT pg_try_advisory_lock': 'try',
  'SELECT pg_advisory_lock': 'wait',
};

type Reply = HostReply<HostResult> & { readonly notices?: readonly SqlNotice[] | undefined };

class ModuleSqlCall extends SqlCall {
  /** The name to set before the statement, if any. */
  applicationName = '';
  failure: SqlFailure | null = null;
  transaction: HostSession['transaction'] = 'none';
  readonly #library = postgresDriver(this.connection, { checksCommitTag: false });
  override readonly client: ClientLibrary = {
    ...this.#library,
    errorFor: (failure) => {
      this.failure = failure;
      return this.#library.errorFor(failure);
    },
  };

  protected override async execute(): Promise<SessionResult> {
    if (this.applicationName) await this.connection.session.execute(setApplicationNameSql, [this.applicationName]);
    return super.execute();
  }

  override handleAnswer(executed: SessionResult | ResumedStatement): ServerResult {
    this.transaction = this.defersCommit ? 'none' : executed.transaction;
    return super.handleAnswer(executed);
  }
}

/** Drops the fields that name process ids or tuples, which differ between runs. */
function toRepeatable({ code, constraint, message, position, fields }: SqlFailure): SqlFailure {
  const detail = code.startsWith('40') ? undefined : fields?.detail;
  return { code, constraint, message, position, fields: { ...fields, detail, where: undefined } };
}

/** A database session of a program. The socket calls it inside the sandbox, and each statement becomes an operation. */
export class ProgramSession implements SocketHost {
  readonly instance: OperationSource;
  readonly socket: MemorySocket;
  readonly number: number;
  readonly onClosed: () => void;
  applicationName = '';
  transaction: HostSession['transaction'] = 'none';
  /** Null until the first statement. */
  connection: Connection | null = null;
  /** What it had when it was last outside a transaction. */
  holdings: Holdings = { listens: false, holdsLock: false };
  /** Set if its latest statement asked for a session lock. */
  lockRequest: 'try' | 'wait' | null = null;
  /** Whether its latest statement was a BEGIN that failed. */
  hasFailedBegin = false;
  /** Where the program issued the latest statement. */
  location: string | null = null;
  /** The turn in which the program got the latest reply. */
  repliedInTurn = 0;
  #pendingOperation: SqlOperation | null = null;
  #beginLocation: string | null = null;
  /** The statements so far, as long as they all belong to the opening of the session. */
  #openingStatements: Set<string> | null = new Set();
  #mayHaveNewHoldings = false;
  #isClosed = false;

  constructor(instance: OperationSource, socket: MemorySocket, number: number, onClosed: () => void) {
    this.instance = instance;
    this.socket = socket;
    this.number = number;
    this.onClosed = onClosed;
  }

  get database(): string {
    return this.instance.process.database.name;
  }

  /** Whether a program has a reason to keep its client. */
  get isDedicated(): boolean {
    return this.holdings.listens || this.holdings.holdsLock;
  }

  get isEndingTransaction(): boolean {
    return this.#pendingOperation === 'commit' || this.#pendingOperation === 'rollback';
  }

  isOtherDatabase(name: string): boolean {
    const { databases } = this.instance.process.world.options.scenario;
    return name !== this.database && (name === 'postgres' || databases.some((database) => database.name === name));
  }

  async execute({ statement, parameters, isImplicit }: HostRequest): Promise<HostReply<HostResult>> {
    const { instance } = this;
    const { operation, label, sentText } = instance.module.analyze(statement);
    const typed = { text: sentText, parameters, restoreFailure: (failure: SqlFailure) => failure };
    const shown = parameters.map(showParameter);
    const request = { name: operation, statement, parameters: shown, tracedParameters: [], source: null, typed };
    this.#pendingOperation = operation;
    if (turnsOffSynchronousCommit(statement)) instance.module.behaviors.add('asynchronous-commit');
    this.lockRequest = lockRequests[label] ?? null;
    this.#mayHaveNewHoldings ||= mayChangeHoldings(statement) || mayChangeHoldings(this.#schemaSql);
    const opening = this.#classifyOpening(statement, isImplicit === true);
    if (!opening) this.socket.owner.checkouts.noteWork();
    const reply = await instance.request({
      locate: () => ({ label, location: this.#locate(operation) }),
      content: [this.number, statement, parameters],
      summary: parameters.length > 0 ? `${statement} ${JSON.stringify(shown)}` : statement,
      opening,
      createCall: () => {
        const call = new ModuleSqlCall(instance.process.world, this.connect(), request);
        if (this.applicationName && this.#mayReadName(statement)) call.applicationName = this.applicationName;
        return call;
      },
      toReply: (result, call): Reply => {
        this.#pendingOperation = null;
        this.transaction = call.transaction;
        this.hasFailedBegin = operation === 'begin' && result.kind !== 'value';
        if (this.#isClosed) this.close();
        else if (this.#mayHaveNewHoldings && this.transaction === 'none') instance.defer(() => this.#updateHoldings());
        if (result.kind === 'value') {
          const value = result.value as SqlResult;
          return { kind: 'done', value: toHostResult(value), notices: value.notices };
        }
        if (call.failure) return { kind: 'error', failure: toRepeatable(call.failure), notices: call.failure.notices };
        // node-postgres has no timeout of its own, so a missing reply always ends the connection.
        return { kind: 'lost' };
      },
    });
    this.repliedInTurn = instance.turns;
    for (const notice of reply.notices ?? []) this.socket.send(encodeNotice(notice));
    return reply;
  }

  abort(): Promise<void> {
    this.transaction = 'aborted';
    this.instance.defer(async () => {
      const { lockWaits, session } = this.connect();
      lockWaits.addResumed((await session.raise(dataException)).resumed);
    });
    return Promise.resolve();
  }

  /** A statement that is already on its way still runs. */
  close(): void {
    this.#isClosed = true;
    if (this.#pendingOperation) return;
    this.instance.defer(async () => {
      this.onClosed();
      await this.connection?.disconnect();
    });
  }

  /** Tells an idle client that the server has ended its session. */
  reportTermination(): void {
    const failure = this.connection?.killFailure;
    if (!failure || this.#pendingOperation || this.#isClosed) return;
    this.#isClosed = true;
    this.instance.post([this.number, failure.code], () => this.socket.hangUp(new WireError(failure, 'FATAL')));
  }

  describe = rejectCall;
  toText = rejectCall;
  toBinary = rejectCall;
  cancel = rejectCall;

  /** The BEGIN and COMMIT around a query with several statements are implicit. A repeated statement is a loop, not a setup. */
  #classifyOpening(statement: string, isImplicit: boolean): ModuleChoice['opening'] {
    const earlier = this.#openingStatements;
    if (!earlier) return undefined;
    if (!isImplicit && (earlier.has(statement) || !this.instance.module.analyze(statement).isSessionLocal)) {
      this.#openingStatements = null;
      return undefined;
    }
    const isFirst = earlier.size === 0;
    earlier.add(statement);
    return isFirst ? 'first' : 'later';
  }

  /** If a library sends a statement on its own, such as a COMMIT, the place of the transaction is more useful. */
  #locate(operation: SqlOperation): string | null {
    const { location } = this.socket.origin;
    if (this.transaction === 'none') this.#beginLocation = operation === 'begin' ? location : null;
    this.location = !isUserLocation(location) && isUserLocation(this.#beginLocation) ? this.#beginLocation : location;
    return this.location;
  }

  async #updateHoldings(): Promise<void> {
    const { behaviors } = this.instance.module;
    this.#mayHaveNewHoldings = false;
    this.holdings = (await readHoldings(this.connect())) ?? this.holdings;
    if (this.isDedicated) behaviors.add('keeps-session');
    if (this.holdings.holdsLock) behaviors.add('holds-lock');
  }

  #mayReadName(statement: string): boolean {
    if (mayReadApplicationName(statement)) return this.transaction !== 'aborted';
    // A default or a trigger may read it. In a transaction, the session has had the name since before its BEGIN.
    return this.transaction === 'none' && mayReadApplicationName(this.#schemaSql);
  }

  get #schemaSql(): string {
    const { databases } = this.instance.process.world.options.scenario;
    const { schema } = databases.find(({ name }) => name === this.database) ?? {};
    return schema?.kind === 'custom' ? schema.sql : '';
  }

  /** The server's side exists from the first call on. */
  connect(): Connection {
    const { world, name, database } = this.instance.process;
    const session = nameSession(name, this.number);
    this.connection ??= world.connect(database, name, session, database.driverSession(session));
    return this.connection;
  }
}

function rejectCall(): never {
  throw new Bug('the in-memory protocol only executes statements');
}
