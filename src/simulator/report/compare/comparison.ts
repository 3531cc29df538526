import { align, commonAffixLengths, type Pair } from '../../../common/base/align.ts';
import { limits } from '../../../common/base/limits.ts';
import type { Language } from '../../../common/model/text.ts';
import type { CheckedInvariant, Run } from '../../engine/run.ts';
import type { ProgramVariant } from '../../programs/program.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import { stepDocument } from '../../stored/trace-document.ts';
import { StepCollector } from '../../trace/step-collector.ts';
import { groupBySteps, type StepEvents } from '../../trace/steps.ts';
import { WorldState } from '../../trace/world-state.ts';
import { Formatter } from '../formatter.ts';
import { stepHeading } from '../narration/heading.ts';
import { type NarratedStep, Narrator, withoutAuthorTexts } from '../narration/narrator.ts';
import { buildLookahead } from '../narration/violation.ts';
import { finalStateEntries, type StateEntry } from './final-state.ts';

/** One scenario, run with two variants of a built-in program. */
export interface Comparison {
  readonly scenario: Scenario;
  readonly variants: BothSides<Pick<ProgramVariant, 'name' | 'correct' | 'summary'>>;
  readonly branches: readonly ComparedBranch[];
  readonly lang: Language;
  /** The version that an external PostgreSQL reports; null for the embedded one. */
  readonly server: string | null;
}

export interface BothSides<T> {
  readonly left: T;
  readonly right: T;
}

export interface ComparedBranch {
  readonly branch: BranchSpec;
  readonly runs: BothSides<Run>;
  readonly steps: readonly ComparedStep[];
  /** The `index` of the first step that differs, if any. */
  readonly firstDifference: number | null;
  /** The final state. */
  readonly end: readonly Pair<StateEntry>[];
  readonly invariants: readonly ComparedInvariant[];
}

/** A pair of aligned steps. A side is null if that run has no such step. */
export interface ComparedStep extends Pair<StepEvents> {
  /** The row number in the comparison. Each run has its own step numbers. */
  readonly index: number;
  readonly differs: boolean;
}

interface ComparedInvariant extends BothSides<CheckedInvariant | null> {
  readonly name: string;
  readonly differs: boolean;
}

/**
 * Compares two variants. Each side of `runs` must be in the scenario's branch order. A branch missing from either side
 * is omitted.
 */
export function compare(
  scenario: Scenario,
  variants: Comparison['variants'],
  runs: BothSides<readonly Run[]>,
  lang: Language,
  server: string | null,
): Comparison {
  const branches = runs.left.flatMap((left) => {
    const right = runs.right.find(({ branch }) => branch.name === left.branch.name);
    return right ? [compareBranch(scenario, { left, right })] : [];
  });
  return { scenario, variants, branches, lang, server };
}

/**
 * Yields each narrated step with the world state after it. The author's remarks and expectations apply to only one
 * variant.
 */
export function* narratedSteps(scenario: Scenario, run: Run): Generator<[NarratedStep, WorldState]> {
  const narrator = new Narrator(scenario, run, undefined, { ...buildLookahead(run), questions: [] });
  const world = new WorldState();
  const steps = new StepCollector();
  for (const event of run.trace) {
    world.apply(event);
    const step = event.kind === 'expectation' ? null : steps.add(event);
    if (step) yield [narrator.narrate(withoutAuthorTexts(step), world), world];
  }
}

const plainFormat = new Formatter('en', { columns: 80, color: 0, tables: 'none' });

/** Summarizes each step's narration and changes, keyed by step number. Equivalent steps have equal summaries. */
function summarizeSteps(scenario: Scenario, run: Run): Map<number, string> {
  const summaries = new Map<number, string>();
  for (const [step, world] of narratedSteps(scenario, run)) {
    const narration = step.moments.flatMap(({ actor, brief, request }) =>
      brief(plainFormat).map(({ text }) => [actor, text, request?.appended?.event ?? request?.appended?.record.value]),
    );
    const { changes } = stepDocument(step, world, 'en');
    summaries.set(step.began.step, JSON.stringify([stepHeading(step, plainFormat.wording, 'en'), narration, changes]));
  }
  return summaries;
}

// Scores for sequence alignment.
const identicalScore = 2;
const similarScore = 1;
const unrelatedScore = -1;

function compareBranch(scenario: Scenario, runs: BothSides<Run>): ComparedBranch {
  const { branch } = runs.left;
  // The drain and late arrivals may occur in one run only, so they are matched by action, not by number.
  const stepKey = ({ began }: StepEvents) => `${began.line === null ? '' : began.step} ${began.action}`;
  const score = (one: StepEvents, other: StepEvents) => {
    if (branch === runs.right.branch) return stepKey(one) === stepKey(other) ? identicalScore : unrelatedScore;
    // The scenario's own variants have different steps, so their numbers do not match.
    if (one.began.line !== other.began.line || one.began.action !== other.began.action) return unrelatedScore;
    return one.began.subject.text === other.began.subject.text ? identicalScore : similarScore;
  };
  const leftSummaries = summarizeSteps(scenario, runs.left);
  const rightSummaries = summarizeSteps(scenario, runs.right);
  const steps = pairUp(groupBySteps(runs.left.trace), groupBySteps(runs.right.trace), score).map(
    ({ left, right }, position) => {
      const differs = !left || !right || leftSummaries.get(left.began.step) !== rightSummaries.get(right.began.step);
      return { left, right, index: position + 1, differs };
    },
  );
  return {
    branch,
    runs,
    steps,
    firstDifference: steps.find(({ differs }) => differs)?.index ?? null,
    end: pairUp(finalStateEntries(runs.left.world), finalStateEntries(runs.right.world), (one, other) => {
      if (one.label !== other.label) return unrelatedScore;
      return one.text === other.text ? identicalScore : similarScore;
    }),
    invariants: compareInvariants(runs),
  };
}

/** Aligns two lists. They are mostly equal, so only the part between their common prefix and suffix is searched. */
function pairUp<T>(left: readonly T[], right: readonly T[], score: (one: T, other: T) => number): Pair<T>[] {
  const [prefixLength, suffixLength] = commonAffixLengths(
    left,
    right,
    (one, other) => score(one, other) === identicalScore,
  );
  const prefix = (list: readonly T[]) => list.slice(0, prefixLength);
  const middle = (list: readonly T[]) => list.slice(prefixLength, list.length - suffixLength);
  const suffix = (list: readonly T[]) => list.slice(list.length - suffixLength);
  const noSearch = 0;
  return [
    ...align(prefix(left), prefix(right), score, noSearch),
    ...align(middle(left), middle(right), score, limits.report.comparedPairs),
    ...align(suffix(left), suffix(right), score, noSearch),
  ];
}

/** Distinguishes an invariant that the variant does not claim from one that the run did not exercise. */
function comparableVerdict(invariant: CheckedInvariant | null): string | null {
  return invariant && (invariant.applies ? invariant.verdict : 'not-claimed');
}

function compareInvariants({ left, right }: BothSides<Run>): ComparedInvariant[] {
  const names = new Set([...left.invariants, ...right.invariants].map(({ name }) => name));
  const findIn = (run: Run, name: string) => run.invariants.find((invariant) => invariant.name === name) ?? null;
  return [...names].map((name) => {
    const results = { left: findIn(left, name), right: findIn(right, name) };
    return { name, ...results, differs: comparableVerdict(results.left) !== comparableVerdict(results.right) };
  });
}
