import type { RowChange } from '../../common/model/sql.ts';
import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import type { SlotEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { Statement } from '../../servers/wire/postgres-proxy/statements.ts';
import type { Clock } from '../model/clock.ts';
import { localName, splitStatement } from '../model/database-names.ts';
import type { Observations } from '../model/observations.ts';
import { PeriodicRows } from '../model/periodic-rows.ts';
import type { SideEffect } from '../model/schedule.ts';
import type { RejectedRequest } from '../model/setup-error.ts';
import type { Call, State } from '../model/state.ts';
import {
  commonLiterals,
  type Literals,
  listLiterals,
  normalizeStatement,
  referencedTables,
  statementVerb,
} from '../model/statement.ts';
import { isFaultEvent, type TimelineEvent, type UntimedEvent } from '../model/timeline.ts';
import { timing } from '../model/timing.ts';
import { ConnectionLog } from './connection-log.ts';
import { FailureLog } from './failure-log.ts';
import { FaultLog } from './fault-log.ts';
import { KafkaView, type Lag } from './kafka-view.ts';
import { NewRequests } from './new-requests.ts';
import { RewriteLog } from './rewrite-log.ts';
import { SlotView } from './slot-view.ts';
import type { Exit } from './supervisor.ts';
import { TransactionLog } from './transaction-log.ts';

/** These limits bound memory use if a service never becomes idle. */
const journalLimits = { timeline: 10_000, statements: 1000, statementLength: 20_000, parameterBytes: 10_000 };

/** When a statement last ran, and the longest interval between its executions. */
interface StatementTimes {
  /** The original text of the last execution. */
  readonly text: string;
  readonly lastRunAt: number;
  readonly longestPause: number;
}

export interface RecordedSideEffect {
  readonly effect: SideEffect;
  /** The process that sent the request, if the journal was asked to find it and could. */
  readonly process?: string | undefined;
  /** Whether the service fetched a record before this side effect. */
  readonly followsFetch: boolean;
  /** The changed rows, if the side effect is a commit. */
  readonly rows: readonly RowChange[];
  /** The last offset that the service had fetched by then, by topic and partition. */
  readonly fetchedOffsets: ReadonlyMap<string, number>;
}

/** The first execution of a statement after an input. */
export interface JournalStatement extends Statement {
  readonly shape: string;
  /** How many side effects the input caused before this statement. */
  readonly sideEffectsBefore: number;
  /** The literals that the later executions share with this one. Not set if they all have its text. */
  readonly commonLiterals?: Literals;
}

/** Records everything that the servers observe about the service during one schedule. Times come from the `Clock`. */
export class Journal {
  readonly clock: Clock;
  readonly periodicRows: PeriodicRows;
  readonly kafka = new KafkaView();
  readonly slots = new SlotView();
  readonly connections = new ConnectionLog();
  readonly transactions = new TransactionLog();
  readonly faultLog = new FaultLog();
  readonly newRequests = new NewRequests(() => this.observedTime);
  readonly failures: FailureLog;
  readonly rewrites: RewriteLog;
  readonly calls: Call[] = [];
  /** The timeline, starting at the first input. */
  readonly timeline: TimelineEvent[] = [];
  observations: Observations = {};
  readonly deleted: State['deleted'][number][] = [];
  /** The leftover scratch rows that the state omits, because the run already asks about them. */
  readonly leftovers: State['deleted'][number][] = [];
  /** The time span of the run in wall-clock time, which the service and PostgreSQL also use. */
  readonly period = { from: Date.now(), to: Date.now() };
  /** The side effects since the last `drainSideEffects` call. */
  #sideEffects: RecordedSideEffect[] = [];
  /** The statements since the last `drainStatements` call, keyed by normalized text. */
  readonly #firstExecutions = new Map<string, JournalStatement>();
  #hasLoggedIn = false;
  #hasFetched = false;
  #fetchedOffsets: ReadonlyMap<string, number> = new Map();
  readonly exits: Exit[] = [];
  statementTimes = new Map<string, StatementTimes>();
  /** Looks up the process behind a connection. This is slow, so only the baseline sets it. */
  findProcess: (clientPort: number) => string | undefined = () => undefined;
  /** Incremented whenever the state may have changed. */
  version = 0;
  /** The number of database logins since the service last started. */
  logins = 0;
  /** The databases that the service logged in to since it last started, if it has several. */
  readonly connectedDatabases = new Set<string>();
  sqlErrors = 0;
  kafkaRequests = 0;
  /** The latest request that a consumer needs before it can read, and whose version the broker does not support. */
  rejectedRead: RejectedRequest | null = null;
  /** When the service last sent a statement that it had not sent before. */
  newStatementAt = 0;
  /** The time of the last progress, input, fault or startup. */
  activeAt: number;
  /**
   * Elapsed time, excluding periods when our polling was delayed. On a busy machine it advances more slowly than real
   * time.
   */
  observedTime = 0;
  #observedTimeAtLastActivity = 0;
  #polledAt: number;
  #firstInputAt: number | null = null;

  constructor(clock: Clock, periodicRows = new PeriodicRows()) {
    this.clock = clock;
    this.periodicRows = periodicRows;
    this.failures = new FailureLog(clock);
    this.rewrites = new RewriteLog(clock);
    this.#polledAt = clock.now();
    this.activeAt = this.#polledAt;
  }

  add(timelineEvent: UntimedEvent): void {
    if (['input', 'backlog', 'server'].includes(timelineEvent.kind)) this.#firstInputAt ??= this.clock.now();
    if (timelineEvent.kind === 'service' && timelineEvent.what === 'killed') this.faultLog.onRestart();
    if (timelineEvent.kind === 'service' && timelineEvent.what === 'terminated') this.faultLog.onRestart();
    if (timelineEvent.kind === 'exited' || (timelineEvent.kind === 'service' && timelineEvent.what === 'restarted'))
      this.kafka.positions.onStop();
    if (timelineEvent.kind === 'commit' || timelineEvent.kind === 'call') this.kafka.positions.onWork();
    this.#trackRewrites(timelineEvent);
    if (timelineEvent.kind === 'fetched') {
      this.#hasFetched = true;
      this.#fetchedOffsets = new Map(this.#fetchedOffsets).set(
        `${timelineEvent.topic} ${timelineEvent.partition}`,
        timelineEvent.offset,
      );
    }
    if (this.#firstInputAt === null || this.isFull) return;
    this.timeline.push({ ...timelineEvent, at: Math.round(this.clock.now() - this.#firstInputAt) });
  }

  #trackRewrites(event: UntimedEvent): void {
    if (isFaultEvent(event) || (event.kind === 'input' && event.isRepeat)) this.rewrites.onFault();
    else if (event.kind === 'input') this.rewrites.onInput();
    else if (event.kind === 'commit') this.rewrites.onCommit(event.rows);
  }

  recordSideEffect(effect: SideEffect, rows: readonly RowChange[] = [], clientPort?: number): void {
    this.version++;
    this.period.to = Date.now();
    if (this.#sideEffects.length < journalLimits.timeline)
      this.#sideEffects.push({
        effect,
        process: clientPort === undefined ? undefined : this.findProcess(clientPort),
        followsFetch: this.#hasFetched,
        rows,
        fetchedOffsets: this.#fetchedOffsets,
      });
    if (this.#firstInputAt === null) return;
    for (const { table, kind, before } of rows)
      if (kind === 'delete' && before && this.deleted.length < journalLimits.timeline)
        this.deleted.push({ table, row: before });
  }

  recordSlotEvent(event: SlotEvent): void {
    const { source } = event.slot;
    this.slots.apply(event);
    if (event.what === 'sent') this.add({ kind: 'decoded', source });
    if (event.what !== 'confirmed') return;
    this.recordSideEffect({ kind: 'confirm', source });
    this.add({ kind: 'confirm', source });
    this.markActive();
  }

  /** Returns the lags of consumer groups and replication slots. */
  lags(): Lag[] {
    return [...this.kafka.lags(), ...this.slots.lags()];
  }

  /** Whether the timeline has reached its limit, so that events may be missing. */
  get isFull(): boolean {
    return this.timeline.length >= journalLimits.timeline;
  }

  /** The number of side effects since the last `drainSideEffects` call. */
  get sideEffectCount(): number {
    return this.#sideEffects.length;
  }

  /** Returns the side effects recorded since the previous call, and forgets them. */
  drainSideEffects() {
    this.#hasFetched = false;
    return this.#sideEffects.splice(0);
  }

  recordExecution(statement: Statement, session: object): void {
    const shape = normalizeStatement(statement);
    this.transactions.record(statement, shape, session);
    const first = this.#firstExecutions.get(shape);
    if (first && first.text !== statement.text) {
      const literals = commonLiterals(first.commonLiterals ?? listLiterals(first.text), listLiterals(statement.text));
      this.#firstExecutions.set(shape, { ...first, commonLiterals: literals });
    }
    if (first || this.#firstExecutions.size >= journalLimits.statements) return;
    // Copy each parameter, because it is a view that would keep the whole network buffer alive.
    const parameters = statement.parameters.map((parameter) =>
      Buffer.from(parameter.subarray(0, journalLimits.parameterBytes)),
    );
    this.#firstExecutions.set(shape, { ...statement, parameters, shape, sideEffectsBefore: this.#sideEffects.length });
  }

  recordLogin(database?: string): void {
    if (database !== undefined) this.connectedDatabases.add(database);
    this.logins++;
    this.newRequests.onLoginEnd();
    this.#hasLoggedIn = true;
  }

  /** Returns the statements recorded since the previous call and whether a login occurred, and forgets both. */
  drainStatements(): { statements: JournalStatement[]; hasLoggedIn: boolean } {
    const drained = { statements: [...this.#firstExecutions.values()], hasLoggedIn: this.#hasLoggedIn };
    this.#firstExecutions.clear();
    this.#hasLoggedIn = false;
    return drained;
  }

  /** Advances `observedTime`. Call it after each pause, with the intended length of the pause. */
  recordPoll(pause: number): void {
    const now = this.clock.now();
    this.observedTime += Math.min(now - this.#polledAt, pause + timing.maxPollDelay);
    this.#polledAt = now;
  }

  markActive(): void {
    this.recordPoll(timing.tick);
    this.activeAt = this.clock.now();
    this.#observedTimeAtLastActivity = this.observedTime;
    this.newRequests.onProgress();
  }

  /** The observed time since the last activity. */
  get idleFor(): number {
    return this.observedTime - this.#observedTimeAtLastActivity;
  }

  recordStatementTime(text: string, database?: string): void {
    const shape = normalizeStatement({ text, database });
    const now = this.clock.now();
    const previous = this.statementTimes.get(shape);
    this.newRequests.record(shape);
    if (!previous) this.newStatementAt = now;
    if (previous || this.statementTimes.size < journalLimits.statements)
      this.statementTimes.set(shape, {
        text: text.slice(0, journalLimits.statementLength),
        lastRunAt: now,
        longestPause: previous ? Math.max(previous.longestPause, now - previous.lastRunAt) : 0,
      });
  }

  /**
   * Returns the timings of statements that reference one of the tables or call a function. This excludes connection
   * pool health checks.
   */
  statementTimesFor(tables: readonly { readonly name: string }[]): StatementTimes[] {
    return [...this.statementTimes]
      .filter(([shape]) => {
        const { database, sql } = splitStatement(shape);
        const names = tables.flatMap(({ name }) => localName(name, database)?.toLowerCase() ?? []);
        const verb = statementVerb(shape).toLowerCase();
        const callsFunction = verb === 'call' || (verb === 'select' && hasPhrase(sql, '<name> ('));
        return callsFunction || names.some((name) => sql.toLowerCase().includes(name));
      })
      .map(([, times]) => times);
  }

  /** Returns the tables referenced by any statement since `statementTimes` was last cleared. */
  queriedTables(tables: readonly { readonly name: string }[]): string[] {
    return referencedTables(
      [...this.statementTimes.keys()],
      tables.map(({ name }) => name),
    );
  }

  /** Resets the journal so that the next schedule can reuse the instance. */
  clear(): void {
    for (const list of [this.calls, this.timeline, this.deleted, this.leftovers, this.exits, this.#sideEffects])
      list.length = 0;
    this.observations = {};
    this.failures.drain();
    this.rewrites.clear();
    this.drainStatements();
    this.statementTimes.clear();
    this.#firstInputAt = null;
    this.#hasFetched = false;
    this.sqlErrors = 0;
    this.version++;
    this.markActive();
  }

  onServiceStart(): void {
    this.kafka.onServiceStart();
    this.slots.onServiceStart();
    this.logins = 0;
    this.connections.clear();
    this.connectedDatabases.clear();
    this.sqlErrors = 0;
    this.markActive();
  }
}
