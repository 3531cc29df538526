import { present } from '../../common/base/assert.js';
import type { LocalText } from '../../common/model/text.js';
import type { TraceDocument } from '../../output/json-trace/document.js';
import { traceDocument } from '../../output/report/json-trace.js';
import type { VariantInfo } from '../../simulator/scenario/variants.js';
import { uneditedRun } from '../../simulator/stepping/edited-run.js';
import { variantsOf } from '../../simulator/suite/cases.js';
import { findScenarioVariant } from '../variants.js';
import { type Choices, choicesOf } from './choices.js';
import type { LabContext } from './context.js';
import { leftOutNotices } from './edit-texts.js';
import { shownPicture, shownRun } from './edited-picture.js';
import { type PlayedSpec, playSpec } from './played-spec.js';
import { type RunMarks, runMarks } from './run-marks.js';
import type { RunSpec } from './run-spec.js';

export interface Played {
  /** The trace of all branches, or only of the edited one. */
  readonly trace: TraceDocument;
  /** The available edits for each branch of the trace. */
  readonly choices: readonly Choices[];
  readonly variants: readonly VariantInfo[];
  /** A message for each edit that was skipped because it does not apply to this run. */
  readonly notices: readonly LocalText[];
  /** The editor marks for the unedited run. */
  readonly marks: RunMarks;
}

/** @throws UsageError or NothingPlayed */
export async function play(spec: RunSpec, context: LabContext): Promise<Played> {
  const played = await playSpec(spec, context);
  const { loaded, edited } = played;
  const { scenario } = loaded;
  const variants = [...new Set(variantsOf(scenario))].map((name) => {
    const { correct, summary } = findScenarioVariant(scenario, name);
    return { name, correct, summary };
  });
  const shown = spec.edits.length === 0 ? everyBranch(played) : editedBranch(played);
  return { ...shown, variants, marks: runMarks(loaded, played.report.runs), notices: leftOutNotices(edited) };
}

function everyBranch(played: PlayedSpec): Pick<Played, 'trace' | 'choices'> {
  const trace = traceDocument(played.report);
  const choices = played.report.runs.map((original, index) => {
    const edited = uneditedRun({ ...played.edited.base, branch: original.branch.name }, original);
    return choicesOf({ ...played, original, edited }, present((trace.branches[index - 1] ?? trace).picture, 'picture'));
  });
  return { trace, choices };
}

function editedBranch(played: PlayedSpec): Pick<Played, 'trace' | 'choices'> {
  const { sessions, ...run } = shownRun(played);
  const picture = shownPicture(played);
  return {
    trace: { ...traceDocument({ ...played.report, runs: [run] }), picture },
    choices: [choicesOf(played, picture)],
  };
}
