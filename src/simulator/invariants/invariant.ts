import type { InvariantName, InvariantVerdict } from '../../common/model/names.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Observation } from '../trace/event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';

export type EvidenceArgs = Readonly<Record<string, string>>;

/** One instance of a violation. `code` selects the sentence in the report, and `args` fill it in. */
export interface Evidence<Code extends string = string> {
  readonly code: Code;
  /** The step that caused it, from 1; 0 for the initial state or if the step is unknown. */
  readonly step: number;
  readonly args: EvidenceArgs;
  /** More precise arguments for human-readable reports. Stored output uses `args`. */
  readonly shownArgs?: EvidenceArgs;
}

export interface Verdict<Code extends string = string> {
  readonly verdict: InvariantVerdict;
  /** At most `limits.evidencePieces` entries. */
  readonly evidence: readonly Evidence<Code>[];
  /** The number of entries omitted from `evidence`. */
  readonly furtherEvidence: number;
  /** Why a data invariant is not exercised. */
  readonly reason?: Omit<Evidence<Code>, 'step'>;
  /** The columns that a passing copy invariant compared and skipped, if the scenario does not list them. */
  readonly columns?: { readonly compared: readonly string[]; readonly skipped: readonly string[] };
}

/**
 * The inputs that an invariant reads to update its fingerprint for an event:
 * - `nothing`: the event cannot change the fingerprint.
 * - `event`: only the event.
 * - `rows`, `logs`: the event plus the current table rows, or plus the current Kafka logs.
 * - `everything`: all of these.
 */
export type Interest = 'nothing' | 'event' | 'rows' | 'logs' | 'everything';

/**
 * An invariant is a fold over the trace, with plain data as its state. `step` is called after the event is applied to
 * `world`. `verdict` checks the trace so far and may be called at any time.
 */
export interface Invariant<State, Code extends string> {
  /** A built-in name, or the name of a scenario's custom invariant. */
  readonly name: string;
  /**
   * The client observations that the trace must contain; without them, the invariant is not exercised. Default: none.
   */
  readonly needs?: readonly Observation[];
  /** The invariant applies only to program variants that list it in `claims`. */
  readonly requiresClaim?: boolean;
  /** No later event can undo a violation, so a run that stops early still reports it. */
  readonly isViolationFinal?: boolean;
  /** More work can repair a violation, unless it is a duplicate. */
  readonly waitsForWork?: boolean;
  initial(): State;
  step(state: State, event: CheckedEvent, world: WorldState): void;
  verdict(state: State, world: WorldState): Verdict<Code>;
  /** Says why the trace may hide a violation. One such schedule leaves the invariant undecided in the whole search. */
  findDoubt?(state: State): Omit<Evidence<Code>, 'step'> | null;
  /**
   * The part of the state that can still affect the verdict (default: all of it). `explore` uses it to recognize equal
   * states. It may omit data that follows from `world` or from the replies that a process has received in its current
   * unit of work, because `explore` compares those too.
   */
  fingerprint?(state: State): unknown;
  /**
   * Lets `explore` skip the invariant for events that cannot change its fingerprint. It may read only the parts of
   * `state` that the first event has set. It must not depend on the name of the event's process, because the search
   * reuses the answer for a process with the same code. Default: `everything`.
   */
  interest?(event: CheckedEvent, state: State): Interest;
}

/** What the loader, the explorers and the reports must know about a built-in invariant. No trait has a default. */
export interface InvariantTraits {
  /** It tells records apart by their event ids, so a topic without ids gets a warning. */
  readonly needsEventIds: boolean;
  /**
   * Its verdict depends on whether a database commit or a handler's outcome precedes the append of a record. If false,
   * the search of an external handler may try only one of the two orders.
   */
  readonly dependsOnLogOrder: boolean;
  /** A violation at any moment counts, even if the final state is correct. `explore` says so in its coverage. */
  readonly isCheckedThroughout: boolean;
  /** It checks only what is left after the drain, so reports do not look for a step that violates it. */
  readonly isCheckedAfterDrain: boolean;
  /**
   * Of several violations, reports show incorrect data first, then stuck work. An early warning detects a bug before it
   * loses or duplicates any data.
   */
  readonly impact: 'incorrect-data' | 'stuck-work' | 'early-warning';
  /**
   * What Kafka itself may do to violate it, which no program can prevent and `explore` therefore tolerates: make a
   * group skip records, through retention or an offset reset, or also just expire its offsets.
   */
  readonly toleratedBy: 'nothing' | 'skipped-records' | 'skipped-records-or-expired-offsets';
  /**
   * A violation means that the event in `args.event` is lost. Reports then use that sentence, list the dead letters,
   * and wait for the last quiz question, because a loss reveals that no later step recovers the event.
   */
  readonly reportsLostEvents: boolean;
}

export interface BuiltInInvariant<State, Code extends string> extends Invariant<State, Code> {
  readonly name: InvariantName;
  readonly needs: readonly Observation[];
  readonly requiresClaim: boolean;
  readonly isViolationFinal: boolean;
  readonly waitsForWork: boolean;
  readonly traits: InvariantTraits;
  readonly texts: InvariantTexts<Code>;
}

/** An invariant's texts for reports and `explain`. */
export interface InvariantTexts<Code extends string = string> {
  /** The text that `inbox-sim explain` prints. */
  readonly explanation: LocalText;
  /** The id of a lesson that expects this invariant to be violated, in at least one variant. */
  readonly lesson: string;
  /** Explains why a run did not exercise the invariant. */
  readonly notExercised: LocalText;
  readonly evidence: EvidenceTexts<Code>;
}

export interface DataInvariantTexts extends Pick<InvariantTexts, 'explanation'> {
  /** A declaration in YAML, for `inbox-sim explain`. */
  readonly example: string;
  /** The evidence messages, including one for each {@link Verdict.reason}. */
  readonly evidence: EvidenceTexts;
}

/** A sentence for each way to violate an invariant. The codes appear in JSON traces and must be unique. */
export type EvidenceTexts<Code extends string = string> = Readonly<Record<Code, (args: EvidenceArgs) => LocalText>>;

/**
 * Creates an object without a prototype, because the keys come from the scenario and may be `constructor` or
 * `__proto__`.
 */
export function newDictionary<T>(): Record<string, T> {
  return Object.create(null);
}
