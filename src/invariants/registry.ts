import type { InvariantName } from '../model/names.js';
import { INVARIANTS } from '../model/names.js';
import type { Language } from '../model/text.js';
import type { TraceEvent } from '../trace/event.js';
import { WorldState } from '../trace/world-state.js';
import { contiguousCheckpoint } from './contiguous-checkpoint.js';
import { drained } from './drained.js';
import { effectOnce } from './effect-once.js';
import { honestOutcome } from './honest-outcome.js';
import type { EvidenceArgs, EvidenceTexts, Interest, Invariant, InvariantTexts, Verdict } from './invariant.js';
import { keyOrder } from './key-order.js';
import { markerWithRow } from './marker-with-row.js';
import { monotonicReads } from './monotonic-reads.js';
import { noLostEvent } from './no-lost-event.js';
import { noPhantomEvent } from './no-phantom-event.js';
import { oneRowPerEvent } from './one-row-per-event.js';
import { ownEvidence, ownInvariant, type QueriedInvariant } from './own-invariant.js';
import { readYourWrites } from './read-your-writes.js';
import { repositoryContract } from './repository-contract.js';

/** Every invariant, in the order in which reports list them. */
const builtIn = {
  'one-row-per-event': oneRowPerEvent,
  'marker-with-row': markerWithRow,
  'no-lost-event': noLostEvent,
  'no-phantom-event': noPhantomEvent,
  'effect-once': effectOnce,
  'key-order': keyOrder,
  'read-your-writes': readYourWrites,
  'monotonic-reads': monotonicReads,
  'contiguous-checkpoint': contiguousCheckpoint,
  'honest-outcome': honestOutcome,
  'repository-contract': repositoryContract,
  drained,
} satisfies Record<InvariantName, unknown>;

export type EvidenceCode =
  | { [Name in InvariantName]: keyof (typeof builtIn)[Name]['texts']['evidence'] }[InvariantName]
  | keyof typeof ownEvidence;

export type EvidenceSentences = Readonly<Record<EvidenceCode, (args: EvidenceArgs) => string>>;

export function invariantTexts(name: InvariantName): InvariantTexts {
  return builtIn[name].texts;
}

export function evidenceSentences(language: Language): EvidenceSentences {
  const tables: EvidenceTexts[] = [...INVARIANTS.map((name) => invariantTexts(name).evidence), ownEvidence];
  const sentences = tables.flatMap((table) => Object.entries(table));
  return Object.fromEntries(
    sentences.map(([code, sentence]) => [code, (args: EvidenceArgs) => sentence(args)[language]]),
  ) as EvidenceSentences;
}

export function notExercisedSentences(language: Language): Readonly<Record<InvariantName, string>> {
  const sentences = INVARIANTS.map((name) => [name, invariantTexts(name).notExercised[language]]);
  return Object.fromEntries(sentences);
}

export function isViolationFinal(name: string): boolean {
  return Object.values(builtIn).some((check) => check.name === name && check.isViolationFinal);
}

export interface NamedVerdict extends Verdict<EvidenceCode> {
  readonly name: string;
  /** False where the invariant is one that a program claims, and none in this world does. */
  readonly applies: boolean;
}

/** Watches a trace event by event and judges it by some invariants; it never drives. */
export class InvariantMonitor {
  readonly world = new WorldState();
  readonly #folds: readonly { readonly check: Invariant<unknown, EvidenceCode>; readonly state: unknown }[];

  constructor(invariants: readonly InvariantName[], own: readonly QueriedInvariant[] = []) {
    // Each state is handed only to the check that made it.
    const listed = Object.entries(builtIn).flatMap(([name, check]) =>
      (invariants as readonly string[]).includes(name) ? [check as Invariant<unknown, EvidenceCode>] : [],
    );
    const all = [...listed, ...own.map((invariant) => ownInvariant(invariant) as Invariant<unknown, EvidenceCode>)];
    this.#folds = all.map((check) => ({ check, state: check.initial() }));
  }

  see(event: TraceEvent): void {
    this.world.apply(event);
    for (const { check, state } of this.#folds) check.step(state, event, this.world);
  }

  /** What each check has seen, as far as it can still make a difference to its verdict; in the registry's order. */
  fingerprints(): unknown[] {
    return this.#folds.map(({ check, state }) => (check.fingerprint ? check.fingerprint(state) : state));
  }

  /** What each check remembers of some events. */
  interests(events: readonly TraceEvent[]): Interest[] {
    return this.#folds.map(({ check }) => {
      const all = new Set(events.map((event) => check.interest?.(event) ?? 'everything'));
      if (all.has('everything') || (all.has('rows') && all.has('logs'))) return 'everything';
      return (['rows', 'logs', 'event'] as const).find((interest) => all.has(interest)) ?? 'nothing';
    });
  }

  /** What the invariants come to so far, in the registry's order. */
  verdicts(): readonly NamedVerdict[] {
    const claims: readonly string[] = [...this.world.processes.values()].flatMap((process) => process.claims);
    return this.#folds.map(({ check, state }) => ({
      name: check.name,
      applies: !check.claimed || claims.includes(check.name),
      ...check.verdict(state, this.world),
    }));
  }
}
