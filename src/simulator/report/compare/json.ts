import type { Pair } from '../../../common/base/align.ts';
import type { InvariantVerdict } from '../../../common/model/names.ts';
import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import type { StepDocument } from '../../json-trace/document.ts';
import { wordings } from '../../messages/wordings.ts';
import { stepDocument } from '../../stored/trace-document.ts';
import type { BothSides, ComparedBranch, Comparison } from './comparison.ts';
import type { StateEntry } from './final-state.ts';

/** The JSON output of `compare`. Increase `version` when an existing key changes or is removed. */
export interface ComparisonDocument {
  readonly format: 'inbox-sim/comparison';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string };
  readonly options: { readonly lang: string; readonly server: string | null };
  readonly variants: BothSides<{ readonly name: string; readonly correct: boolean }>;
  readonly branches: readonly {
    /** Null in a scenario without branches. */
    readonly branch: string | null;
    /** The `index` of the first step that differs, if any. */
    readonly firstDifference: number | null;
    /** Each side has the format of a step in a run's JSON; null if that run did not reach the step. */
    readonly steps: readonly ({ readonly index: number; readonly differs: boolean } & BothSides<StepDocument | null>)[];
    /** The final states, side by side. */
    readonly end: readonly Pair<StateEntry>[];
    readonly invariants: readonly ({
      readonly name: string;
      readonly differs: boolean;
    } & BothSides<VerdictDocument | null>)[];
  }[];
}

interface VerdictDocument {
  readonly verdict: InvariantVerdict;
  readonly evidence: readonly string[];
}

export function renderComparisonJson(comparison: Comparison): string {
  return `${toEscapedJson(comparisonDocument(comparison), 2)}\n`;
}

export function comparisonDocument(comparison: Comparison): ComparisonDocument {
  const { scenario, variants, branches, lang, server } = comparison;
  const variant = ({ name, correct }: Comparison['variants']['left']) => ({ name, correct });
  return {
    format: 'inbox-sim/comparison',
    version: 1,
    scenario: { id: scenario.id, hash: scenario.hash },
    options: { lang, server },
    variants: { left: variant(variants.left), right: variant(variants.right) },
    branches: branches.map((branch) => branchDocument(branch, comparison)),
  };
}

function branchDocument(compared: ComparedBranch, { lang }: Comparison): ComparisonDocument['branches'][number] {
  const { branch, runs, steps, firstDifference, end, invariants } = compared;
  const wording = wordings[lang];
  const mapSides = <T, U>(
    { left, right }: BothSides<T>,
    map: (value: NonNullable<T>, side: 'left' | 'right') => U,
  ): BothSides<U | null> => ({
    left: left == null ? null : map(left, 'left'),
    right: right == null ? null : map(right, 'right'),
  });
  return {
    branch: branch.name,
    firstDifference,
    steps: steps.map((step) => ({
      index: step.index,
      differs: step.differs,
      ...mapSides(step, (value, side) => stepDocument(value, runs[side].world, lang)),
    })),
    end,
    invariants: invariants.map(({ name, differs, ...results }) => ({
      name,
      differs,
      ...mapSides(results, ({ verdict, evidence }) => ({
        verdict,
        evidence: evidence.map(
          ({ code, step, args, shownArgs }) => wording.evidence[code](args, shownArgs) + wording.atStep(step),
        ),
      })),
    })),
  };
}
