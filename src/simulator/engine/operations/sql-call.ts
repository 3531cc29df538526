import type { Arrival } from '../../../common/model/fault.ts';
import type { PostgresState, SqlOperation } from '../../../common/model/names.ts';
import { closesSession, type SentSql, type SqlValue, textOffset } from '../../../common/model/sql.ts';
import type { Database, ResumedStatement, Session, SessionResult } from '../../../servers/postgres/database.ts';
import { fitIntegers } from '../../programs/inline/parameters.ts';
import type { TypedStatement } from '../../programs/ports.ts';
import type { Connection } from '../clients/connection.ts';
import type { DriverSessions } from '../external-handler/driver-sessions.ts';
import type { Replication } from '../world/replication.ts';
import { postgresDriver } from './client-library.ts';
import type { OperationWorld } from './pending-operation.ts';
import {
  type ClientLibrary,
  type Failure,
  failureResult,
  type ReleaseHandler,
  type ServerCall,
  type ServerResult,
} from './server-call.ts';

/** A statement and its parameters. BEGIN, COMMIT and ROLLBACK are statements too. */
export interface SqlRequest {
  readonly name: SqlOperation;
  readonly statement: string;
  readonly parameters: readonly SqlValue[];
  /**
   * The parameters for the trace, with server ids renumbered. Empty for a program: `SqlCall.sql` traces its
   * `parameters` instead.
   */
  readonly tracedParameters: readonly SqlValue[];
  /** The scenario's text, with its expressions; null for a program's statement. */
  readonly source: string | null;
  readonly typed?: TypedStatement | undefined;
  /** For an actor's statement; see {@link fitIntegers}. */
  readonly integers?: readonly SqlValue[];
}

/** BEGIN, COMMIT or ROLLBACK as a program sends them. */
export function transactionRequest(name: 'begin' | 'commit' | 'rollback'): SqlRequest {
  return { name, statement: name.toUpperCase(), parameters: [], tracedParameters: [], source: null };
}

export interface SqlWorld extends OperationWorld {
  readonly postgresState: PostgresState;
  readonly replication: Replication;
  readonly driverSessions: DriverSessions;
  /** Opens a connection and tracks it until its session ends. */
  connect(database: Database, owner: string, name?: string, session?: Session): Connection;
}

export class SqlCall implements ServerCall {
  readonly world: SqlWorld;
  readonly connection: Connection;
  readonly request: SqlRequest;
  readonly name: SqlOperation;
  readonly client: ClientLibrary;
  /** Set for an autocommit statement whose commit is a separate operation; see participants/implicit-commit.ts. */
  defersCommit = false;

  constructor(world: SqlWorld, connection: Connection, request: SqlRequest) {
    this.world = world;
    this.connection = connection;
    this.request = request;
    this.name = request.name;
    // An actor gets the tag of a COMMIT unchanged.
    const isProgramCommit = request.name === 'commit' && request.source === null;
    this.client = postgresDriver(connection, { checksCommitTag: isProgramCommit });
  }

  get session(): string {
    return this.connection.name;
  }

  get subject(): string | null {
    return this.request.source;
  }

  get values(): readonly SqlValue[] {
    return this.request.tracedParameters;
  }

  get sql(): SentSql {
    const { statement, source, parameters, tracedParameters } = this.request;
    return { text: statement, values: source === null ? parameters : tracedParameters };
  }

  get isAutocommit(): boolean {
    const { connection } = this;
    return !connection.inTransaction && !connection.lost && !connection.sessionEnded;
  }

  async apply(): Promise<ServerResult> {
    const sessionFailure = this.#failIfEnded();
    if (sessionFailure) return sessionFailure;
    if (this.defersCommit && !this.connection.inTransaction) await this.connection.session.begin();
    this.connection.isInImplicitTransaction = this.defersCommit;
    const executed = await this.execute();
    const { sessions } = this.world.recorder;
    if (sessions) await sessions.addStatement(this.connection, this.request.statement, executed);
    return this.handleAnswer(executed);
  }

  protected async execute(): Promise<SessionResult> {
    const { connection } = this;
    const { statement, parameters, typed, integers = [] } = this.request;
    const sent = typed ?? {
      text: statement,
      parameters: await fitIntegers(statement, parameters, integers, connection.database.describe),
    };
    this.world.recorder.onStatement({ session: this.session, text: statement, parameters });
    return connection.execute(
      statement,
      () => connection.session.execute(sent.text, sent.parameters),
      this.world.now(),
    );
  }

  /** A session that the shutdown has ended gets that error instead. */
  isServerDown(): boolean {
    return this.world.postgresState !== 'up' && !this.connection.sessionEnded;
  }

  async refuse(code: string): Promise<ServerResult> {
    const sessionFailure = this.#failIfEnded();
    if (sessionFailure) return sessionFailure;
    const { session } = this.connection;
    const endsTransaction = this.name === 'commit' || this.name === 'rollback';
    // COMMIT and ROLLBACK end the transaction even when they fail; an error of any other statement only aborts it.
    if (endsTransaction) this.world.lockWaits.addResumed((await session.rollback()).resumed);
    const result = this.handleAnswer(await session.raise(code));
    if (endsTransaction) this.connection.inTransaction = false;
    if (closesSession(code)) {
      this.connection.markLost(this.leavesTransactionOpen());
      await this.connection.close();
    }
    return result;
  }

  async loseConnection(noticed: Arrival | undefined): Promise<void> {
    this.connection.markLost(this.leavesTransactionOpen());
    if (noticed)
      this.world.inFlight.add(this.connection.owner, noticed, this.world.now(), () => this.connection.close());
    else await this.connection.close();
  }

  setInFlight(isInFlight: boolean): Promise<void> {
    return this.connection.setInFlight(isInFlight);
  }

  /** The error for a request to a session that has ended. It takes precedence over an injected error. */
  #failIfEnded(): ServerResult | null {
    const { connection } = this;
    if (connection.killFailure) {
      connection.markLost(this.leavesTransactionOpen());
      return failureResult(connection.killFailure);
    }
    // The server may have noticed a lost connection and closed the session before this request arrived.
    if (!connection.sessionEnded) return null;
    return failureResult({ code: '08003', constraint: null, position: null, message: 'the session has ended' });
  }

  /** Whether the client considers itself in a transaction if the connection ends with this request. */
  leavesTransactionOpen(): boolean {
    if (this.name === 'begin') return true;
    if (this.defersCommit) return false;
    return this.name !== 'commit' && this.name !== 'rollback' && this.connection.clientInTransaction;
  }

  /** Updates the connection and records committed rows. Called again when a blocked statement finishes. */
  handleAnswer(executed: SessionResult | ResumedStatement): ServerResult {
    const { answer, changes, transaction } = executed;
    this.connection.inTransaction = transaction !== 'none';
    // A blocked statement has written nothing yet.
    if (answer.kind !== 'blocked') this.connection.statementEnded(this.world.now());
    if ('resumed' in executed) this.world.lockWaits.addResumed(executed.resumed);
    if (changes.length > 0) {
      const { name: database } = this.connection.database;
      const committed = this.world.replication.addCommit(database);
      this.world.recorder.emit({ kind: 'rows-committed', database, changes, ...committed });
    }
    if (answer.kind === 'error') return failureResult(this.#withSourcePosition(answer.failure));
    if (answer.kind === 'blocked') {
      const whenReleased = (handler: ReleaseHandler) => this.connection.block(this, handler, answer.lockTimeout);
      const by = this.world.driverSessions.tracedNames(answer.by);
      return { failure: null, summary: null, blocked: { by, whenReleased } };
    }
    const { result } = answer;
    return {
      failure: null,
      summary: { kind: 'sql', tag: result.tag, columns: result.columns, rows: result.rows },
      inTransaction: transaction !== 'none',
      reply: result,
    };
  }

  #withSourcePosition(failure: Failure): Failure {
    const { source, statement, typed } = this.request;
    if (typed) return typed.restoreFailure(failure);
    if (source === null || failure.position === null) return failure;
    return { ...failure, position: sourcePosition(source, statement, failure.position) };
  }
}

const leadingParameter = /^\$\d+/;
const leadingExpression = /^\$\{[^}\n]*\}/;

/** Maps an error position in the SQL sent (with `$1`) to the scenario's text (with `${...}`). */
function sourcePosition(source: string, sent: string, position: number): number {
  let sourceOffset = 0;
  let sentOffset = 0;
  const errorOffset = textOffset(sent, position);
  while (sentOffset < errorOffset) {
    const parameter = leadingParameter.exec(sent.slice(sentOffset))?.[0];
    const expression = leadingExpression.exec(source.slice(sourceOffset))?.[0];
    const isSubstitution = parameter !== undefined && expression !== undefined;
    sentOffset += isSubstitution ? parameter.length : 1;
    sourceOffset += isSubstitution ? expression.length : 1;
  }
  // PostgreSQL counts code points, from 1.
  return [...source.slice(0, sourceOffset)].length + 1;
}
