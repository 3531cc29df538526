import { limits } from '../base/limits.js';
import type { InvariantVerdict } from '../model/names.js';
import type { LocalText } from '../model/text.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';

export type EvidenceArgs = Readonly<Record<string, string>>;

/** One thing that shows a violation. The report words it; `args` are the names and numbers that the sentence needs. */
export interface Evidence<Code extends string = string> {
  readonly code: Code;
  /** The step at which it came about, from 1; 0 for what the scenario starts with. */
  readonly step: number;
  readonly args: EvidenceArgs;
}

export interface Verdict<Code extends string = string> {
  readonly verdict: InvariantVerdict;
  /** The first few pieces. */
  readonly evidence: readonly Evidence<Code>[];
  /** How many more there are. */
  readonly furtherEvidence: number;
}

/** What an invariant remembers of an event: nothing, something of the event itself, or also of the rows or the logs at that moment. */
export type Interest = 'nothing' | 'event' | 'rows' | 'logs' | 'everything';

/**
 * An invariant as a fold over the trace. `step` is called after `world` has taken the event in; its state is plain data.
 * `verdict` judges what is known so far, and may be asked at any time.
 */
export interface Invariant<State, Code extends string> {
  /** One of the registry's, or the name that a scenario gives an invariant of its own. */
  readonly name: string;
  /** True for an invariant about the process itself, which only programs that claim it are held to. */
  readonly claimed?: true;
  /** No later event can undo a violation, so a run that stops early still reports it. */
  readonly isViolationFinal?: true;
  initial(): State;
  step(state: State, event: TraceEvent, world: WorldState): void;
  verdict(state: State, world: WorldState): Verdict<Code>;
  /**
   * What of the state can still make a difference to whether the invariant is violated, where that is not all of it. What
   * `world` knows besides, and what each process has heard in its unit of work, is known to whoever asks.
   */
  fingerprint?(state: State): unknown;
  /** What of an event goes into that memory; everything where this is left out. */
  interest?(event: TraceEvent): Interest;
}

export interface BuiltInInvariant<State, Code extends string> extends Invariant<State, Code> {
  readonly texts: InvariantTexts<Code>;
}

/** The texts for people. Snapshots and JSON traces use the frozen ones in `src/report/stored-words`. */
export interface InvariantTexts<Code extends string = string> {
  /** For `inbox-sim explain`. */
  readonly explanation: LocalText;
  /** The id of a lesson that expects this invariant to be violated, in one of its variants at least. */
  readonly lesson: string;
  /** Why a run gave the invariant nothing to judge. */
  readonly notExercised: LocalText;
  readonly evidence: EvidenceTexts<Code>;
}

/** A sentence for each way to violate an invariant. The codes appear in JSON traces, and no two invariants share one. */
export type EvidenceTexts<Code extends string = string> = Readonly<Record<Code, (args: EvidenceArgs) => LocalText>>;

/**
 * What a check keeps by name. Names are the scenario's, and some of them are what every other object has from the start:
 * `constructor`, `__proto__`.
 */
export function byName<T>(): Record<string, T> {
  return Object.create(null);
}

/** What a check that judges as it goes keeps: whether it ever judged anything, and what it found. */
export interface Findings<Code extends string> {
  exercised: boolean;
  readonly evidence: Evidence<Code>[];
  furtherEvidence: number;
}

export function noFindings<Code extends string>(): Findings<Code> {
  return { exercised: false, evidence: [], furtherEvidence: 0 };
}

/** Keeps the first few and counts the others, which say the same again. */
export function find<Code extends string>(findings: Findings<Code>, evidence: Evidence<NoInfer<Code>>): void {
  findings.exercised = true;
  if (findings.evidence.length < limits.evidencePieces) findings.evidence.push(evidence);
  else findings.furtherEvidence++;
}

export function verdictOf<Code extends string>({
  exercised,
  evidence,
  furtherEvidence,
}: Findings<Code>): Verdict<Code> {
  if (!exercised) return { verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
  return { verdict: evidence.length > 0 ? 'violated' : 'holds', evidence, furtherEvidence };
}
