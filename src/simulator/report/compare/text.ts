import { limits } from '../../../common/base/limits.ts';
import { externalHandlerVariantName } from '../../../common/model/external-handler.ts';
import { formatLocation } from '../../../common/model/place-text.ts';
import { wrapDiffLine } from '../../../common/text/layout.ts';
import { processVariant } from '../../engine/participants/variant.ts';
import type { Run } from '../../engine/run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import { problemsOf } from '../../stored/problems/problems.ts';
import { programDetails } from '../findings/external-handler.ts';
import { block, Formatter, indent, type TextOptions } from '../formatter.ts';
import { listingDiffLines, listingTexts } from '../listing/code-lines.ts';
import { isExperiment, withoutExpectedViolations } from '../narration/experiment.ts';
import { scenarioHeading } from '../narration/heading.ts';
import { isIdleDrain } from '../narration/narrator.ts';
import { buildLookahead } from '../narration/violation.ts';
import { branchHeading } from '../run-report/branches.ts';
import { describeUnplanned } from '../run-report/experiment-end.ts';
import { differingStores } from '../run-report/final-states.ts';
import { stepLines } from '../run-report/step.ts';
import { labeledList, storeLines } from '../run-report/stores.ts';
import { findUsedDatabases } from '../run-report/tables.ts';
import { invariantLines, violationLines } from '../run-report/verdicts.ts';
import { type ComparedBranch, type ComparedStep, type Comparison, narratedSteps } from './comparison.ts';
import { markDifferences, renderTwoSides, sideFormat } from './two-sides.ts';

const sides = ['left', 'right'] as const;

/** Renders two variants in the format of `run`. Steps that are the same in both appear once, without tables. */
export function renderComparison(comparison: Comparison, display: Pick<TextOptions, 'columns' | 'color'>): string {
  const { scenario, variants, branches, lang, server } = comparison;
  const format = new Formatter(lang, { ...display, tables: 'changed' });
  const { words, wording } = format;
  const processes = branches[0] ? comparedProcesses(scenario, branches[0]) : [];
  const processLabel = processes.length > 2 ? processes[0]?.program : processes.map(({ name }) => name).join(', ');
  const names = processLabel || scenario.id;
  const notes = [variants.left, variants.right].map(({ name, correct, summary }) =>
    name === externalHandlerVariantName
      ? wording.programReport.handlerRunsAs(names, summary[lang])
      : words.variant(names, name, correct, summary[lang]),
  );
  const header = [
    ...format.prose(scenarioHeading(scenario, lang), 0).map(format.paint.heading),
    ...[...notes, ...(server === null ? [] : [wording.atEnd.ranOnServer(server)])].flatMap((text) =>
      format.item(text, 0),
    ),
  ];
  const blocks = branches.flatMap((branch) => [
    branch.branch.name === null
      ? []
      : [...branchHeading(scenario, branch.branch, format), ...branchNotes(comparison, branch, format)],
    ...stepBlocks(comparison, branch, format),
    endLines(comparison, branch, format),
  ]);
  return `${header.join('\n')}\n${[codeDiffLines(comparison, processes, format), ...blocks].map(block).join('')}`;
}

/** Empty unless both variants have a listing. */
function codeDiffLines(
  { branches: [branch], variants }: Comparison,
  [process]: readonly ProcessSpec[],
  format: Formatter,
): string[] {
  const [left, right] = sides.map((side) => process && branch?.runs[side].code?.listings.get(process.name));
  if (!process || !left || !right) return [];
  const title = `${listingTexts[format.language].title(process.program)}: - ${variants.left.name}, + ${variants.right.name}`;
  return [...format.item(title, 0).map(format.paint.heading), ...listingDiffLines(left, right, format)];
}

/** The processes that run a different variant on each side. */
function comparedProcesses({ processes }: Scenario, { runs }: ComparedBranch): ProcessSpec[] {
  const variantIn = ({ world }: Run, name: string) => world.processes.get(name)?.variant;
  return processes.filter(({ name }) => variantIn(runs.left, name) !== variantIn(runs.right, name));
}

/**
 * Returns notes for branches that normally run different variants: their titles and process names describe a variant
 * that the comparison overrides.
 */
function branchNotes(
  { scenario, variants, branches }: Comparison,
  compared: ComparedBranch,
  format: Formatter,
): string[] {
  const { writtenForVariant, notInBranch } = format.wording.comparison;
  const declaredVariants = (branch: ComparedBranch) => {
    const actingProcesses = comparedProcesses(scenario, branch).filter(({ name }) =>
      branch.branch.steps.some((step) => 'actor' in step && step.actor === name),
    );
    return [...new Set(actingProcesses.map((spec) => processVariant(spec, undefined).variant.name))].join(', ');
  };
  if (new Set(branches.map(declaredVariants)).size < 2) return [];
  const branchVariants = declaredVariants(compared);
  return format
    .prose(branchVariants ? writtenForVariant(branchVariants, variants.left.name, variants.right.name) : notInBranch)
    .map(format.paint.warning);
}

/** Renders the steps. Consecutive steps that are the same in both variants share a block. */
function stepBlocks({ scenario, variants }: Comparison, compared: ComparedBranch, format: Formatter): string[][] {
  const { comparison: words } = format.wording;
  const [left, right] = sides.map((side) => stepsAsLines(scenario, compared, side, format));
  const missingStepLines = sideFormat(format).item(scenario.variants ? words.notInVariant : words.notReached);
  const blocks: string[][] = [[]];
  for (const step of compared.steps) {
    const leftLines = step.left ? (left?.get(step.left.began.step) ?? []) : missingStepLines;
    const rightLines = step.right ? (right?.get(step.right.began.step) ?? leftLines) : missingStepLines;
    const title = step.index === compared.firstDifference ? [format.paint.warning(words.firstDifference)] : [];
    if (step.differs || leftLines.join() !== rightLines.join()) {
      const twoSides = renderTwoSides(
        variants,
        markDifferences(leftLines, rightLines),
        markDifferences(rightLines, leftLines),
        format,
      );
      const nextSharedBlock: string[] = [];
      blocks.push([...title, ...twoSides], nextSharedBlock);
    } else {
      blocks.at(-1)?.push(...leftLines);
    }
  }
  return blocks;
}

/**
 * Renders one side's steps, keyed by step number. A step that is the same in both variants is rendered only on the left
 * side.
 */
function stepsAsLines(
  scenario: Scenario,
  { steps, runs }: ComparedBranch,
  side: 'left' | 'right',
  fullWidthFormat: Formatter,
) {
  const run = runs[side];
  // A step that is the same in both variants may break an invariant in only one of them.
  const violatingStepsOf = (variantRun: Run) => new Set(buildLookahead(variantRun).violations.map(({ step }) => step));
  const violatingSteps = { left: violatingStepsOf(runs.left), right: violatingStepsOf(runs.right) };
  const causesViolation = (step: ComparedStep) =>
    sides.some((candidate) => violatingSteps[candidate].has(step[candidate]?.began.step ?? 0));
  const differingSteps = new Set(
    steps.flatMap((step) => (step.differs || causesViolation(step) ? [step[side]?.began.step] : [])),
  );
  const databases = run.branch.name === null ? null : findUsedDatabases(scenario, run.branch);
  const narrowFormat = sideFormat(fullWidthFormat);
  const lines = new Map<number, string[]>();
  for (const [step, world] of narratedSteps(scenario, run)) {
    // A `check` step has no operations to compare, but the state that it sees may differ by variant.
    const showsState = differingSteps.has(step.began.step) || step.began.action === 'check';
    if (!showsState && (side === 'right' || isIdleDrain(step))) continue;
    const { heading, body } = stepLines(step, world, showsState ? narrowFormat : fullWidthFormat);
    lines.set(step.began.step, [
      ...heading,
      ...body,
      ...(showsState
        ? storeLines(step, world, databases, narrowFormat, violationLines(step.violations, narrowFormat))
        : []),
    ]);
  }
  return lines;
}

/** Renders each variant's verdicts and the differences in its final state. */
function endLines(
  { scenario, variants }: Comparison,
  { runs, end, firstDifference }: ComparedBranch,
  format: Formatter,
): string[] {
  const { comparison: words } = format.wording;
  const narrowFormat = sideFormat(format);
  const differingEntries = end.filter(({ left, right }) => left?.text !== right?.text);
  const storeSummaries = differingStores(scenario, [runs.left, runs.right], format);
  const [left = [], right = []] = sides.map((side, sideIndex) => {
    const rows = differingEntries
      .flatMap((pair) => pair[side] ?? [])
      .map(({ label, text }) => `${labelText(label, format)} (${format.inlineValue(text)})`);
    const stateLines = storeSummaries.flat().length > 0 ? (storeSummaries[sideIndex] ?? []) : rows;
    return [
      ...labeledList(words.finalState, stateLines, narrowFormat),
      ...verdictLines(runs[side], isExperiment(scenario, runs[side]), narrowFormat),
    ];
  });
  const notes = [
    ...(firstDifference === null ? [words.noDifference] : []),
    ...(differingEntries.length === 0 ? [words.sameFinalState] : []),
    ...(runs.left.invariants.length + runs.right.invariants.length === 0 ? [words.noInvariants] : []),
  ];
  return [
    format.paint.heading(format.words.whatYouSaw),
    ...notes.flatMap((text) => format.prose(text)),
    ...(left.length + right.length > 0 ? renderTwoSides(variants, left, right, format) : []),
  ];
}

/** Localizes the partition name at the end of a record or offset label. */
function labelText(label: string, { language }: Formatter): string {
  return label.replace(/\S+$/, (name) => formatLocation(name, language, 'alone'));
}

/**
 * Renders a run's verdicts. Skipped steps and untriggered faults come first, because they make passing invariants weak
 * evidence.
 */
function verdictLines(run: Run, isUndeclared: boolean, format: Formatter): string[] {
  const { wording, paint, columns } = format;
  if (isUndeclared) {
    const unplanned = describeUnplanned(run, format).flatMap((text) => format.item(text).map(paint.warning));
    return [...unplanned, ...invariantLines(withoutExpectedViolations(run), format)];
  }
  const problems = problemsOf(run, wording, limits.report).filter(({ event }) => event && event.kind !== 'expectation');
  const isViolated = run.invariants.some(({ verdict }) => verdict === 'violated');
  const omitted = problems.length - limits.report.unmet;
  const texts = [
    ...problems.slice(0, limits.report.unmet).map(({ text }) => text),
    ...(omitted > 0 ? [wording.furtherItems(omitted)] : []),
  ];
  return [
    ...(texts.length > 0 && !isViolated ? [wording.run.inconclusive, ...texts] : texts).flatMap((text) =>
      format.item(text).map(paint.warning),
    ),
    ...invariantLines(run, format),
    ...programDetails(run, wording).flatMap((line) => wrapDiffLine(line, indent, columns)),
  ];
}
