import { limits } from '../../base/limits.js';
import type { CheckedInvariant, Run } from '../../engine/run.js';
import type { Language } from '../../model/text.js';
import type { ProgramVariant } from '../../programs/program.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';
import { type StepEvents, stepsOf } from '../../trace/steps.js';
import { wordings } from '../../wording/wordings.js';
import { stepText } from '../listing/step-text.js';
import { stepHeading } from '../story/heading.js';
import { align, type Pair, type Similarity } from './alignment.js';
import { endFacts, type Fact, stepFacts } from './facts.js';

/** One scenario, played with two variants of a program. */
export interface Comparison {
  readonly scenario: Scenario;
  readonly variants: Both<Pick<ProgramVariant, 'name' | 'correct' | 'summary'>>;
  readonly branches: readonly ComparedBranch[];
  readonly lang: Language;
  /** The version that an external PostgreSQL reports; null for the embedded one. */
  readonly server: string | null;
}

export interface Both<T> {
  readonly left: T;
  readonly right: T;
}

export interface ComparedBranch {
  readonly branch: BranchSpec;
  readonly runs: Both<Run>;
  readonly steps: readonly ComparedStep[];
  /** The number of the first step that differs, if any. */
  readonly firstDifference: number | null;
  /** The final state. */
  readonly end: readonly Pair<Fact>[];
  readonly invariants: readonly ComparedInvariant[];
}

export interface ComparedStep {
  readonly number: number;
  readonly heading: string;
  readonly facts: readonly Pair<Fact>[];
  readonly differs: boolean;
  /** The step's events in each run; null if that run did not reach the step. */
  readonly steps: Both<StepEvents | null>;
}

export interface ComparedInvariant extends Both<CheckedInvariant | null> {
  readonly name: string;
  readonly differs: boolean;
}

/** Each side of `runs` is in the scenario's order. A branch that one side lacks is left out. */
export function compare(
  scenario: Scenario,
  variants: Comparison['variants'],
  runs: Both<readonly Run[]>,
  lang: Language,
  server: string | null,
): Comparison {
  const branches = runs.left.flatMap((left) => {
    const right = runs.right.find(({ branch }) => branch.name === left.branch.name);
    return right ? [compareBranch(scenario, { left, right }, lang)] : [];
  });
  return { scenario, variants, branches, lang, server };
}

function compareBranch(scenario: Scenario, runs: Both<Run>, lang: Language): ComparedBranch {
  const { branch } = runs.left;
  // The drain and late arrivals may occur in one run only, so they are matched by action, not by number.
  const key = ({ began }: StepEvents) => `${began.line === null ? '' : began.step} ${began.action}`;
  const similarity = (one: StepEvents, other: StepEvents): Similarity => {
    if (branch === runs.right.branch) return key(one) === key(other) ? 'same' : 'other';
    // The scenario's own variants have different steps, so their numbers do not match.
    if (one.began.line !== other.began.line || one.began.action !== other.began.action) return 'other';
    return one.began.subject.text === other.began.subject.text ? 'same' : 'alike';
  };
  const steps = align(stepsOf(runs.left.trace), stepsOf(runs.right.trace), similarity).map((pair, index) =>
    compareStep(pair, index + 1, scenario, pair.left ? branch : runs.right.branch, lang),
  );
  return {
    branch,
    runs,
    steps,
    firstDifference: steps.find(({ differs }) => differs)?.number ?? null,
    end: align(endFacts(runs.left.world), endFacts(runs.right.world), similarityOf),
    invariants: compareInvariants(runs),
  };
}

function compareStep(
  { left, right }: Pair<StepEvents>,
  number: number,
  { events }: Scenario,
  branch: BranchSpec,
  lang: Language,
): ComparedStep {
  const wording = wordings[lang];
  const facts = (step: StepEvents | null) => (step ? stepFacts(step, wording, limits.report.records) : []);
  const heading = (step: StepEvents | null) => step && stepHeading(step, wording, lang);
  const headings = { left: heading(left), right: heading(right) };
  const written = branch.steps[((left ?? right)?.began.step ?? number) - 1];
  // A heading may include a result, such as the record read. If the headings differ, show the step as written.
  const isSame = headings.left === headings.right || !written;
  const pairs = align(facts(left), facts(right), similarityOf);
  return {
    number,
    heading: isSame ? (headings.left ?? headings.right ?? '') : stepText(written, events),
    facts: pairs,
    differs: !left || !right || !isSame || pairs.some(isDifferent),
    steps: { left, right },
  };
}

export function isDifferent({ left, right }: Pair<Fact>): boolean {
  return !left || !right || similarityOf(left, right) !== 'same';
}

function similarityOf(one: Fact, other: Fact): Similarity {
  if (one.label !== other.label) return 'other';
  return one.text === other.text ? 'same' : one.label === '' ? 'other' : 'alike';
}

/** Distinguishes an invariant that the variant does not claim from one that the run did not exercise. */
function verdictOf(invariant: CheckedInvariant | null): string | null {
  return invariant && (invariant.applies ? invariant.verdict : 'not-claimed');
}

function compareInvariants({ left, right }: Both<Run>): ComparedInvariant[] {
  const names = new Set([...left.invariants, ...right.invariants].map(({ name }) => name));
  const findIn = (run: Run, name: string) => run.invariants.find((invariant) => invariant.name === name) ?? null;
  return [...names].map((name) => {
    const both = { left: findIn(left, name), right: findIn(right, name) };
    return { name, ...both, differs: verdictOf(both.left) !== verdictOf(both.right) };
  });
}
