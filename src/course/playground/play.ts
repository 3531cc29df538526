import { assertDefined } from '../../common/base/assert.ts';
import type { LocalText } from '../../common/model/text.ts';
import { uneditedRun } from '../../explore/stepping/edited-run.ts';
import type { TraceDocument } from '../../simulator/json-trace/document.ts';
import { findScenarioVariant } from '../../simulator/load/variants.ts';
import { traceDocument } from '../../simulator/report/json-trace.ts';
import type { VariantInfo } from '../../simulator/scenario/variants.ts';
import { listVariantNames } from '../../simulator/suite/cases.ts';
import { withoutTestSolutions } from '../challenge/public-source.ts';
import { type Choices, listEditChoices } from './choices.ts';
import type { PlaygroundContext } from './context.ts';
import { skippedEditNotices } from './edit-texts.ts';
import { toDisplayPicture, toDisplayRun } from './edited-picture.ts';
import { executeSpec, type SpecResult } from './execute-spec.ts';
import { type RunMarks, runMarks } from './run-marks.ts';
import type { RunSpec } from './run-spec.ts';

export interface PlaygroundRunResult {
  /** The trace of all branches, or only of the edited one. */
  readonly trace: TraceDocument;
  /** The available edits for each branch of the trace. */
  readonly choices: readonly Choices[];
  readonly variants: readonly VariantInfo[];
  /** A message for each edit that was skipped because it does not apply to this run. */
  readonly notices: readonly LocalText[];
  /** The editor marks for the unedited run. */
  readonly marks: RunMarks;
  /** The text to put in a link, if the scenario has solutions that links must omit. */
  readonly publicText?: string;
}

/** @throws UsageError or SetupAborted */
export async function play(spec: RunSpec, context: PlaygroundContext): Promise<PlaygroundRunResult> {
  const executed = await executeSpec(spec, context);
  const { loaded, edited } = executed;
  const { scenario } = loaded;
  const variants = [...new Set(listVariantNames(scenario))].map((name) => {
    const { correct, summary } = findScenarioVariant(scenario, name);
    return { name, correct, summary };
  });
  const traceAndChoices = spec.edits.length === 0 ? allBranchesResult(executed) : editedBranchResult(executed);
  const hasTestSolutions = Boolean(scenario.challenge?.testSolutions.length);
  const publicText = 'text' in spec.source && hasTestSolutions ? withoutTestSolutions(spec.source.text) : null;
  return {
    ...traceAndChoices,
    ...(publicText !== null && { publicText }),
    variants,
    marks: runMarks(loaded, executed.report.runs),
    notices: skippedEditNotices(edited),
  };
}

function allBranchesResult(executed: SpecResult): Pick<PlaygroundRunResult, 'trace' | 'choices'> {
  const trace = traceDocument(executed.report);
  const choices = executed.report.runs.map((original, index) => {
    const edited = uneditedRun({ ...executed.edited.base, branch: original.branch.name }, original);
    // The first branch is at the top level of the trace, and `branches` holds the others.
    const branchTrace = trace.branches[index - 1] ?? trace;
    return listEditChoices({ ...executed, original, edited }, assertDefined(branchTrace.picture, 'picture'));
  });
  return { trace, choices };
}

function editedBranchResult(executed: SpecResult): Pick<PlaygroundRunResult, 'trace' | 'choices'> {
  const { sessions, ...run } = toDisplayRun(executed);
  const picture = toDisplayPicture(executed);
  return {
    trace: { ...traceDocument({ ...executed.report, runs: [run] }), picture },
    choices: [listEditChoices(executed, picture)],
  };
}
