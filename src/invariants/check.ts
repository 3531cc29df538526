import { limits } from '../base/limits.js';
import type { InvariantVerdict } from '../model/names.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';

const EVIDENCE_CODES = [
  'rows-of-one-event',
  'marker-without-row',
  'row-without-marker',
  'lost-behind-offset',
  'lost-behind-reset',
  'lost-with-record',
  'lost-without-position',
  'lost-before-publish',
  'never-published',
  'offset-over-unresolved',
  'claim-without-row',
  'record-unresolved',
  'no-position',
  'offset-behind',
  'row-pending',
  'unfinished',
  'contract-unexpected-call',
  'contract-rollback-after-commit',
  'contract-no-clean-up',
  'contract-wrong-outcome',
  'contract-other-error',
  'event-without-fact',
  'effect-again',
  'later-before-earlier',
  'own-write-unseen',
  'read-went-back',
  'query-found-rows',
] as const;
export type EvidenceCode = (typeof EVIDENCE_CODES)[number];

/** One thing that shows a violation. The report words it; `args` are the names and numbers that the sentence needs. */
export interface Evidence {
  readonly code: EvidenceCode;
  /** The step at which it came about, from 1; 0 for what the scenario starts with. */
  readonly step: number;
  readonly args: Readonly<Record<string, string>>;
}

export interface Verdict {
  readonly verdict: InvariantVerdict;
  /** The first few pieces. */
  readonly evidence: readonly Evidence[];
  /** How many more there are. */
  readonly furtherEvidence: number;
}

/** What an invariant remembers of an event: nothing, something of the event itself, or also of the rows or the logs at that moment. */
export type Interest = 'nothing' | 'event' | 'rows' | 'logs' | 'everything';

/**
 * An invariant as a fold over the trace. `step` is called after `world` has taken the event in; its state is plain data.
 * `verdict` judges what is known so far, and may be asked at any time.
 */
export interface Check<State = unknown> {
  /** One of the registry's, or the name that a scenario gives an invariant of its own. */
  readonly name: string;
  /** True for an invariant about the process itself, which only programs that claim it are held to. */
  readonly claimed?: true;
  /** No later event can undo a violation, so a run that stops early still reports it. */
  readonly isViolationFinal?: true;
  initial(): State;
  step(state: State, event: TraceEvent, world: WorldState): void;
  verdict(state: State, world: WorldState): Verdict;
  /**
   * What of the state can still make a difference to whether the invariant is violated, where that is not all of it. What
   * `world` knows besides, and what each process has heard in its unit of work, is known to whoever asks.
   */
  fingerprint?(state: State): unknown;
  /** What of an event goes into that memory; everything where this is left out. */
  interest?(event: TraceEvent): Interest;
}

/**
 * What a check keeps by name. Names are the scenario's, and some of them are what every other object has from the start:
 * `constructor`, `__proto__`.
 */
export function byName<T>(): Record<string, T> {
  return Object.create(null);
}

/** What a check that judges as it goes keeps: whether it ever judged anything, and what it found. */
export interface Findings {
  exercised: boolean;
  readonly evidence: Evidence[];
  furtherEvidence: number;
}

export function noFindings(): Findings {
  return { exercised: false, evidence: [], furtherEvidence: 0 };
}

/** Keeps the first few and counts the others, which say the same again. */
export function find(findings: Findings, evidence: Evidence): void {
  findings.exercised = true;
  if (findings.evidence.length < limits.evidencePieces) findings.evidence.push(evidence);
  else findings.furtherEvidence++;
}

export function verdictOf({ exercised, evidence, furtherEvidence }: Findings): Verdict {
  if (!exercised) return { verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
  return { verdict: evidence.length > 0 ? 'violated' : 'holds', evidence, furtherEvidence };
}
