import { INVARIANTS, type InvariantName } from '../../common/model/names.ts';
import type { Language } from '../../common/model/text.ts';
import type { Observation, TraceEvent } from '../trace/event.ts';
import { WorldState } from '../trace/world-state.ts';
import { isCheckedEvent } from './checked-event.ts';
import { contiguousCheckpoint } from './contiguous-checkpoint.ts';
import { type CheckTime, type CustomInvariantInfo, createCustomInvariant, customEvidence } from './custom-invariant.ts';
import { inTransitTexts } from './data/in-transit.ts';
import { createDataInvariant, type DataEvidenceCode, dataEvidence } from './data/registry.ts';
import type { DataInvariantSpec } from './data/spec.ts';
import { drained } from './drained.ts';
import { effectOnce } from './effect-once.ts';
import { type EvidenceTrait, evidenceTraits } from './evidence-traits.ts';
import { newFindings, toVerdict } from './findings.ts';
import { honestOutcome } from './honest-outcome.ts';
import type {
  EvidenceArgs,
  EvidenceTexts,
  Interest,
  Invariant,
  InvariantTexts,
  InvariantTraits,
  Verdict,
} from './invariant.ts';
import { keyOrder } from './key-order.ts';
import { markerWithRow } from './marker-with-row.ts';
import { type MatchEvidenceCode, matchEvidence } from './matches-built-in.ts';
import { monotonicReads } from './monotonic-reads.ts';
import { noLostEvent } from './no-lost-event.ts';
import { noPhantomEvent } from './no-phantom-event.ts';
import { oneRowPerEvent } from './one-row-per-event.ts';
import { readYourWrites } from './read-your-writes.ts';
import { repositoryContract } from './repository-contract.ts';

/** Every invariant, in the order in which reports list them. */
const builtInInvariants = {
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
} satisfies Record<InvariantName, { readonly traits: InvariantTraits }>;

export type EvidenceCode =
  | { [Name in InvariantName]: keyof (typeof builtInInvariants)[Name]['texts']['evidence'] }[InvariantName]
  | DataEvidenceCode
  | MatchEvidenceCode
  | keyof typeof customEvidence;

export type EvidenceSentences = Readonly<
  Record<EvidenceCode, (args: EvidenceArgs, shownArgs?: EvidenceArgs) => string>
>;

export function invariantTexts(name: InvariantName): InvariantTexts {
  return builtInInvariants[name].texts;
}

/** Undefined unless the name is that of a built-in invariant. */
export function invariantTraits(name: string): InvariantTraits | undefined {
  const builtIn = INVARIANTS.find((candidate) => candidate === name);
  return builtIn && builtInInvariants[builtIn].traits;
}

export function hasEvidenceTrait(code: EvidenceCode, trait: EvidenceTrait): boolean {
  // A type error here means that a code lacks its row in evidence-traits.ts.
  const traitsByCode: Readonly<Record<EvidenceCode, readonly EvidenceTrait[]>> = evidenceTraits;
  return traitsByCode[code].includes(trait);
}

export function evidenceSentences(language: Language): EvidenceSentences {
  const tables: EvidenceTexts[] = [
    ...INVARIANTS.map((name) => invariantTexts(name).evidence),
    dataEvidence,
    matchEvidence,
    customEvidence,
  ];
  const sentences = tables.flatMap((table) => Object.entries(table));
  return Object.fromEntries(
    sentences.map(([code, sentence]) => [
      code,
      (args: EvidenceArgs, shownArgs = args) => sentence(shownArgs)[language],
    ]),
  ) as EvidenceSentences;
}

export function notExercisedSentences(language: Language): Readonly<Record<InvariantName, string>> {
  const sentences = INVARIANTS.map((name) => [name, invariantTexts(name).notExercised[language]]);
  return Object.fromEntries(sentences);
}

export interface NamedVerdict extends Verdict<EvidenceCode> {
  readonly name: string;
  /** False if the invariant requires a claim and no process in the scenario claims it. */
  readonly applies: boolean;
  /** The observations that the invariant needs but the trace lacks; absent if there are none. */
  readonly unobserved?: readonly Observation[];
}

/** Why an invariant cannot be decided. */
export type Doubt = NonNullable<NamedVerdict['reason']>;

/** Feeds trace events to the invariants and collects their verdicts. It never affects the run. */
export class InvariantMonitor {
  readonly world = new WorldState();
  readonly #invariantStates: readonly {
    readonly invariant: Invariant<unknown, EvidenceCode>;
    readonly state: unknown;
  }[];
  readonly #finalVerdicts = new Map<string, NamedVerdict>();
  #unobserved: readonly Observation[] = [];

  constructor(
    invariants: readonly InvariantName[],
    custom: readonly CustomInvariantInfo[] = [],
    data: readonly DataInvariantSpec[] = [],
  ) {
    // The casts are safe: each state is passed only to the invariant that created it.
    const listed = Object.entries(builtInInvariants).flatMap(([name, invariant]) =>
      (invariants as readonly string[]).includes(name) ? [invariant as Invariant<unknown, EvidenceCode>] : [],
    );
    const active = [
      ...listed,
      ...data.map(createDataInvariant),
      ...custom.map((invariant) => createCustomInvariant(invariant) as Invariant<unknown, EvidenceCode>),
    ];
    this.#invariantStates = active.map((invariant) => ({ invariant, state: invariant.initial() }));
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'world-began') this.#unobserved = event.unobserved ?? [];
    this.world.apply(event);
    if (!isCheckedEvent(event)) return;
    for (const { invariant, state } of this.#invariantStates) invariant.step(state, event, this.world);
  }

  /** Each invariant's {@link Invariant.fingerprint}, in registry order. */
  fingerprints(): unknown[] {
    return this.#invariantStates.map(({ invariant, state }) =>
      invariant.fingerprint ? invariant.fingerprint(state) : state,
    );
  }

  /** Each invariant's combined {@link Interest} in the events, in registry order. */
  interests(events: readonly TraceEvent[]): Interest[] {
    const checked = events.filter(isCheckedEvent);
    return this.#invariantStates.map(({ invariant, state }) => {
      const interests = new Set(checked.map((event) => invariant.interest?.(event, state) ?? 'everything'));
      if (interests.has('everything') || (interests.has('rows') && interests.has('logs'))) return 'everything';
      return (['rows', 'logs', 'event'] as const).find((interest) => interests.has(interest)) ?? 'nothing';
    });
  }

  checks(name: InvariantName): boolean {
    return this.#invariantStates.some(({ invariant }) => invariant.name === name);
  }

  /** `end` means that only the final state counts, and that the invariant does not wait for work. */
  checkTimeOf(name: string): CheckTime | 'end' {
    const invariant = this.#invariantStates.find((entry) => entry.invariant.name === name)?.invariant;
    if (invariant?.isViolationFinal) return 'always';
    return invariant?.waitsForWork ? 'eventually' : 'end';
  }

  /** Whether the invariant fails, or has no verdict yet, only because work is missing. */
  lacksWork({ name, verdict, evidence, reason }: NamedVerdict): boolean {
    if (verdict !== 'violated') return reason !== undefined && reason.code in inTransitTexts;
    return (
      this.checkTimeOf(name) === 'eventually' && !evidence.some(({ code }) => hasEvidenceTrait(code, 'irreparable'))
    );
  }

  /** Each invariant's {@link Invariant.findDoubt}, if it has one. */
  *doubts(): Generator<[name: string, doubt: Doubt]> {
    for (const { invariant, state } of this.#invariantStates) {
      const doubt = invariant.findDoubt?.(state);
      if (doubt) yield [invariant.name, doubt];
    }
  }

  /** Keeps this verdict, whatever happens later. */
  finalize(verdict: NamedVerdict): void {
    this.#finalVerdicts.set(verdict.name, verdict);
  }

  /** The verdicts on the trace so far, in registry order. */
  verdicts(): readonly NamedVerdict[] {
    const claims: readonly string[] = [...this.world.processes.values()].flatMap((process) => process.claims);
    return this.#invariantStates.map(({ invariant, state }) => {
      const { name, requiresClaim, needs = [] } = invariant;
      const finalVerdict = this.#finalVerdicts.get(name);
      if (finalVerdict) return finalVerdict;
      const unobserved = needs.filter((need) => this.#unobserved.includes(need));
      const applies = !requiresClaim || claims.includes(name);
      if (unobserved.length > 0) return { name, applies, ...toVerdict(newFindings<EvidenceCode>()), unobserved };
      return { name, applies, ...invariant.verdict(state, this.world) };
    });
  }
}
