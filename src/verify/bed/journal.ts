import type { RowChange } from '../../model/sql.js';
import type { Change, Happening } from '../result.js';
import type { Call, State } from '../state.js';
import { timing } from '../timing.js';
import { KafkaView } from './kafka-view.js';
import type { Exit } from './supervisor.js';

type Untimed<Each> = Each extends unknown ? Omit<Each, 'at'> : never;

/** Beyond these, a service that never rests would fill the memory. */
const most = { happenings: 10_000, statements: 1000 };

/** The last time at which a statement has run, and its longest pause before that. */
interface StatementTimes {
  readonly last: number;
  readonly longestPause: number;
}

export interface JournalChange {
  readonly change: Change;
  /** Whether the service had fetched a record by then. */
  readonly followsFetch: boolean;
  /** Of a commit. */
  readonly rows: readonly RowChange[];
}

/** All that the servers have seen of the service in one schedule. Times are those of `performance.now()`. */
export class Journal {
  readonly kafka = new KafkaView();
  readonly calls: Call[] = [];
  /** From the first input on. */
  readonly happenings: Happening[] = [];
  readonly deleted: State['deleted'][number][] = [];
  /** By the wall clock, which the service and PostgreSQL read too. */
  readonly period = { from: Date.now(), to: Date.now() };
  /** The lasting changes since they were last taken. */
  #changes: JournalChange[] = [];
  #hasFetched = false;
  readonly exits: Exit[] = [];
  statements = new Map<string, StatementTimes>();
  /** Counts everything that may have changed the state. */
  version = 0;
  /** Since the service last started. */
  logins = 0;
  sqlErrors = 0;
  kafkaRequests = 0;
  /** The last time at which the service has sent a statement for the first time. */
  newStatementAt = 0;
  /** The last progress, input, fault or start. */
  activeAt = performance.now();
  /** The time for which the service has been watched closely. On a busy machine it passes more slowly than real time. */
  watched = 0;
  #watchedWhenActive = 0;
  #lookedAt = performance.now();
  #firstInputAt: number | null = null;

  add(happening: Untimed<Happening>): void {
    if (happening.kind === 'input') this.#firstInputAt ??= performance.now();
    if (happening.kind === 'fetched') this.#hasFetched = true;
    if (this.#firstInputAt === null || this.happenings.length >= most.happenings) return;
    this.happenings.push({ ...happening, at: Math.round(performance.now() - this.#firstInputAt) });
  }

  changed(change: Change, rows: readonly RowChange[] = []): void {
    this.version++;
    this.period.to = Date.now();
    if (this.#changes.length < most.happenings) this.#changes.push({ change, followsFetch: this.#hasFetched, rows });
    for (const { table, kind, before } of this.#firstInputAt === null ? [] : rows)
      if (kind === 'delete' && before && this.deleted.length < most.happenings)
        this.deleted.push({ table, row: before });
  }

  takeChanges() {
    this.#hasFetched = false;
    return this.#changes.splice(0);
  }

  /** Call it after each pause, with the length that it should have had. */
  look(pause: number): void {
    const now = performance.now();
    this.watched += Math.min(now - this.#lookedAt, pause + timing.lateLook);
    this.#lookedAt = now;
  }

  active(): void {
    this.look(timing.tick);
    [this.activeAt, this.#watchedWhenActive] = [performance.now(), this.watched];
  }

  /** In watched time. */
  get idleFor(): number {
    return this.watched - this.#watchedWhenActive;
  }

  /** Values in the text do not make it another statement. */
  statement(text: string): void {
    const shape = text.slice(0, 2000).replace(/'[^']*'|\b\d+\b/g, '?');
    const [now, known] = [performance.now(), this.statements.get(shape)];
    if (!known) this.newStatementAt = now;
    if (known || this.statements.size < most.statements)
      this.statements.set(shape, {
        last: now,
        longestPause: known ? Math.max(known.longestPause, now - known.last) : 0,
      });
  }

  /** The times of the statements that name one of the tables, unlike a pool's health check. */
  statementsAbout(tables: readonly { readonly name: string }[]): StatementTimes[] {
    const names = tables.map(({ name }) => name.slice(name.indexOf('.') + 1).toLowerCase());
    const callsFunction = /^\s*(?:call\b|select\b.*\w\s*\()/s;
    return [...this.statements]
      .filter(
        ([text]) => callsFunction.test(text.toLowerCase()) || names.some((name) => text.toLowerCase().includes(name)),
      )
      .map(([, times]) => times);
  }

  /** The tables that a statement has named since the statements were last cleared. */
  tablesAsked(tables: readonly { readonly name: string }[]): string[] {
    const words = new Set([...this.statements.keys()].flatMap((text) => text.toLowerCase().split(/[^\p{L}\d_]+/u)));
    const isNamed = (name: string) =>
      name
        .slice(name.indexOf('.') + 1)
        .toLowerCase()
        .split(/[^\p{L}\d_]+/u)
        .every((word) => words.has(word));
    return tables.map(({ name }) => name).filter(isNamed);
  }

  serviceStarts(): void {
    this.kafka.serviceStarts();
    this.logins = 0;
    this.sqlErrors = 0;
    this.active();
  }
}
