import { defaultEventIdPath, type EventIdPaths } from '../../common/model/event-id.ts';
import type { InvariantName } from '../../common/model/names.ts';
import type { LoggedError, UncaughtError } from '../../common/model/program-module.ts';
import type { NewRecord } from '../../common/model/record.ts';
import type { SqlValue } from '../../common/model/sql.ts';
import type { CustomInvariantInfo } from '../invariants/custom-invariant.ts';
import type { DataInvariantSpec } from '../invariants/data/spec.ts';
import { InvariantMonitor } from '../invariants/registry.ts';
import type { RecordConcluded, TraceEvent } from '../trace/event.ts';
import type { MissingValue } from '../trace/missing-value.ts';
import { type GroupInfo, topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { SessionLog } from './session-log.ts';

/**
 * PostgreSQL's message for an unexpected error. Scenario authors need it, but it stays out of the trace because
 * messages change between versions.
 */
export interface ErrorNote {
  readonly step: number;
  /** The line of the scenario. */
  readonly line: number;
  readonly message: string;
  /** The statement as written in the scenario; null for a program's statement. */
  readonly statement: string | null;
  /** The position of the error in the statement, in characters from 1. */
  readonly position: number | null;
  /** The real cause of a syntax error. Reports show it instead of `message`, which only stored results keep. */
  readonly missingValue?: MissingValue | null;
}

/** Why a statement that PostgreSQL rejects as invalid may belong in `expected-errors`. */
export type SqlErrorHint = 'data-error' | 'caught-error';

/** Advice for the scenario's author. Unlike an {@link ErrorNote}, it is not part of a stored result. */
export type Hint = { readonly line: number } & (
  | { readonly kind: 'engine-crash'; readonly statement: string }
  | { readonly kind: SqlErrorHint; readonly code: string }
);

/** A statement exactly as the database received it. */
export interface Statement {
  readonly session: string;
  readonly text: string;
  readonly parameters: readonly SqlValue[];
}

interface Checks {
  readonly invariants?: readonly InvariantName[];
  readonly dataInvariants?: readonly DataInvariantSpec[];
  readonly customInvariants?: readonly CustomInvariantInfo[];
}

/** Writes the trace and passes each event to the invariants at once. */
export class Recorder {
  /** Called after the invariants have seen the event. */
  readonly onEvent: (event: TraceEvent, world: WorldState) => void;
  /** Called when a statement reaches its database. */
  readonly onStatement: (statement: Statement) => void;
  readonly sessions: SessionLog | null;
  readonly events: TraceEvent[] = [];
  readonly monitor: InvariantMonitor;
  /** The latest outcome of each participant, by name. */
  readonly lastConcluded = new Map<string, RecordConcluded>();
  readonly notes: ErrorNote[] = [];
  readonly hints: Hint[] = [];
  /** The server's error messages, by operation id. */
  readonly serverMessages = new Map<number, string>();
  /** The ids of the operations whose error came from a RAISE. */
  readonly raisedErrors = new Set<number>();
  /** The databases with commits that the `always` invariants have not checked yet. */
  readonly uncheckedDatabases = new Set<string>();
  /** The error behind each crash of a module. */
  readonly uncaughtErrors: UncaughtError[] = [];
  /** The different errors that modules have logged. Empty in a search. */
  readonly loggedErrors: LoggedError[] = [];
  #lastOperation = 0;

  constructor(
    { invariants = [], dataInvariants, customInvariants }: Checks = {},
    onEvent: (event: TraceEvent, world: WorldState) => void = () => {},
    onStatement: (statement: Statement) => void = () => {},
    sessions: SessionLog | null = null,
  ) {
    this.onEvent = onEvent;
    this.onStatement = onStatement;
    this.sessions = sessions;
    this.monitor = new InvariantMonitor(invariants, customInvariants, dataInvariants);
  }

  emit(event: TraceEvent): void {
    this.events.push(event);
    this.sessions?.addEvent(event);
    if (event.kind === 'concluded') this.lastConcluded.set(event.process, event);
    if (event.kind === 'rows-committed') this.uncheckedDatabases.add(event.database);
    this.monitor.observe(event);
    this.onEvent(event, this.monitor.world);
  }

  /** Extracts the record's event id from the location configured for its topic. */
  eventIdOf(record: Omit<NewRecord, 'partition'>): string | null {
    return this.monitor.world.eventIdOf(record);
  }

  eventIdPlaces(topic: string | null | undefined): EventIdPaths | undefined {
    return this.monitor.world.eventIdPlaces.get(topic ?? '');
  }

  /** Returns the event id locations of all the group's topics, for a program that decodes every record the same way. */
  eventIdPlacesOf(group: Pick<GroupInfo, 'topic' | 'topics'>): EventIdPaths | undefined {
    const pathsPerTopic = topicsOf(group).map((topic) => this.eventIdPlaces(topic));
    if (pathsPerTopic.every((places) => !places)) return undefined;
    return [...new Set(pathsPerTopic.flatMap((places) => places ?? defaultEventIdPath))];
  }

  nextOperation(): number {
    return ++this.#lastOperation;
  }
}
