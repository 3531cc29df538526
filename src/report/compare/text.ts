import { limits } from '../../base/limits.js';
import type { CheckedInvariant, Run } from '../../engine/run.js';
import { excerpt } from '../../text/excerpt.js';
import { differenceLine, padEnd, paragraph, widthOf, wrap } from '../../text/layout.js';
import { type ColourLevel, type Paint, paintFor } from '../../text/paint.js';
import { grid } from '../../text/table.js';
import { visible } from '../../text/visible.js';
import { isOptionalOperation } from '../../trace/own-program.js';
import { programFailureText } from '../../wording/program-failure.js';
import { type Wording, wordings } from '../../wording/wordings.js';
import { programDetails } from '../findings/own-program.js';
import { scenarioHeading } from '../story/heading.js';
import type { Pair } from './alignment.js';
import { type ComparedBranch, type ComparedStep, type Comparison, isDifferent } from './comparison.js';
import type { Fact } from './facts.js';

export interface ComparisonTextOptions {
  readonly columns: number;
  readonly color: ColourLevel;
}

interface Context {
  readonly wording: Wording;
  readonly paint: Paint;
  readonly columns: number;
  readonly names: { readonly left: string; readonly right: string };
  /** The text for a step that only the other side has. */
  readonly missingStep: string;
}

const signs = { same: '=', different: '≠' } as const;
const gutter = 5;
const separator = ' │ ';
const labelWidth = 15;
/** Below this column width the two sides are stacked. */
const minSideWidth = 28;

/** Renders two variants side by side. Equal steps show only their heading; different steps are shown in full. */
export function renderComparison(comparison: Comparison, { columns, color }: ComparisonTextOptions): string {
  const { scenario, variants, branches, lang, server } = comparison;
  const wording = wordings[lang];
  const context: Context = {
    wording,
    paint: paintFor(color),
    columns: Math.max(limits.minimumColumns, columns),
    names: { left: variants.left.name, right: variants.right.name },
    missingStep: scenario.variants ? wording.comparison.notInVariant : wording.comparison.notReached,
  };
  const { paint } = context;
  const lines = [
    ...paragraph(scenarioHeading(scenario, lang), 0, context.columns).map(paint.heading),
    ...[variants.left, variants.right].flatMap(({ name, correct, summary }) => {
      const wrong = correct ? '' : ` (${wording.wrongOnPurpose})`;
      return paragraph(`${wording.variant} ${name}${wrong}: ${summary[lang]}`, 0, context.columns);
    }),
    ...(server === null ? [] : paragraph(wording.atEnd.playedOn(server), 0, context.columns)),
    ...branches.flatMap((branch, index) => branchLines(branch, comparison, index, context)),
  ];
  return `${lines.join('\n')}\n`;
}

function branchLines(
  compared: ComparedBranch,
  { scenario, lang }: Comparison,
  index: number,
  context: Context,
): string[] {
  const { wording, paint, columns } = context;
  const { branch, steps, firstDifference } = compared;
  const name = branch.title?.[lang] ?? branch.name;
  const heading = name === null ? '' : wording.branch(name, index + 1, scenario.branches.length);
  return [
    ...(heading === '' ? [] : ['', ...paragraph(heading, 0, columns).map(paint.heading)]),
    '',
    ...steps.flatMap((step, at) => [
      // Leave a blank line after a step that differs.
      ...(!step.differs && steps[at - 1]?.differs ? [''] : []),
      ...stepLines(step, step.number === firstDifference, context),
    ]),
    ...(firstDifference === null ? paragraph(wording.comparison.noDifference, 0, columns) : ['']),
    ...endLines(compared, context),
  ];
}

function stepLines(step: ComparedStep, isFirst: boolean, context: Context): string[] {
  const { wording, paint, columns } = context;
  const sign = step.differs ? signs.different : signs.same;
  const [first = '', ...rest] = paragraph(excerpt(step.heading, limits.report.passageChars, wording), gutter, columns);
  const number = padEnd(`${sign} ${step.number}`, gutter);
  const paintHeading = step.differs ? paint.heading : paint.quiet;
  const heading = [number + first.trimStart(), ...rest].map(paintHeading);
  if (!step.differs) return heading;
  const missing = (side: 'left' | 'right') => (step.steps[side] ? null : { label: '', text: context.missingStep });
  const [left, right] = [missing('left'), missing('right')];
  return [
    ...(isFirst ? ['', ...paragraph(wording.comparison.firstDifference, gutter, columns).map(paint.warning)] : ['']),
    ...heading,
    ...rowLines([...(left || right ? [{ left, right }] : []), ...step.facts], context),
  ];
}

/** Two columns headed by the variants' names, or stacked rows on a narrow terminal. */
function rowLines(pairs: readonly Pair<Fact>[], context: Context): string[] {
  const { names, paint, wording, columns } = context;
  const shown = pairs.length > limits.report.differences ? pairs.filter(isDifferent) : pairs;
  const rows = shown.slice(0, limits.report.differences);
  const omitted = shown.length - rows.length;
  const width = Math.floor((columns - gutter - separator.length) / 2);
  const further = omitted > 0 ? [' '.repeat(gutter) + paint.quiet(wording.comparison.furtherRows(omitted))] : [];
  if (width < minSideWidth) return [...rows.flatMap((pair) => stackedLines(pair, context)), ...further];
  const head = joinColumns(wrap(names.left, width), wrap(names.right, width), width, '', paint.quiet);
  return [
    ...head,
    ...rows.flatMap((pair) => {
      const differs = isDifferent(pair);
      const [sign, colour] = differs ? [signs.different, paint.changed] : ['', plain];
      const [one, other] = [cell(pair.left, width, wording), cell(pair.right, width, wording)];
      return joinColumns(one, other, width, sign, colour);
    }),
    ...further,
  ];
}

const plain = (text: string): string => text;

function joinColumns(
  left: readonly string[],
  right: readonly string[],
  width: number,
  sign: string,
  paint: (text: string) => string,
): string[] {
  return Array.from({ length: Math.max(left.length, right.length) }, (_, line) => {
    const [one = '', other = ''] = [left[line], right[line]];
    const edge = padEnd(line === 0 && sign !== '' ? `   ${sign}` : '', gutter);
    const text = `${edge}${paint(one)}${' '.repeat(Math.max(0, width - widthOf(one)))}${separator}`;
    return other === '' ? text.trimEnd() : text + paint(other);
  });
}

/** Wraps a fact to `width` columns. A long label goes above the text. */
function cell(fact: Fact | null, width: number, wording: Wording): string[] {
  if (fact === null) return ['-'];
  const [label, text] = [visible(fact.label), visible(excerpt(fact.text, limits.report.valueChars, wording))];
  if (label === '') return wrap(text, width);
  if (widthOf(label) < labelWidth) {
    return wrap(text, width - labelWidth).map((line, index) => padEnd(index === 0 ? label : '', labelWidth) + line);
  }
  return [...wrap(label, width), ...wrap(text, width - 2).map((line) => `  ${line}`)];
}

function stackedLines({ left, right }: Pair<Fact>, { names, columns, paint, wording }: Context): string[] {
  const line = (fact: Fact | null) =>
    fact === null ? '-' : excerpt(`${fact.label} ${fact.text}`.trim(), limits.report.valueChars, wording);
  if (!isDifferent({ left, right })) return paragraph(line(left), gutter, columns);
  const [first = '', ...rest] = paragraph(`${names.left}: ${line(left)}`, gutter, columns);
  return [padEnd(`   ${signs.different}`, gutter) + first.trimStart(), ...rest]
    .concat(paragraph(`${names.right}: ${line(right)}`, gutter, columns))
    .map(paint.changed);
}

/** The differences in the final state, the table of verdicts, and each variant's conclusion with its evidence. */
function endLines({ runs, end, invariants }: ComparedBranch, context: Context): string[] {
  const { wording, paint, columns, names } = context;
  const touched = new Set(end.filter(isDifferent).map(({ left, right }) => (left ?? right)?.label));
  const changed = end.filter((pair) => touched.has((pair.left ?? pair.right)?.label));
  const verdict = (invariant: CheckedInvariant | null) => {
    if (!invariant) return '-';
    const sign = { holds: '✓', violated: '✗', 'not-exercised': '○' }[invariant.verdict];
    return `${sign} ${invariant.applies ? wording.verdict[invariant.verdict] : wording.notClaimed}`;
  };
  const rows = invariants.map(({ name, differs, ...both }) => ({
    sign: differs ? signs.different : '',
    cells: [name, verdict(both.left), verdict(both.right)],
    paint: differs ? paint.changed : plain,
  }));
  return [
    ...(changed.length > 0
      ? [paint.heading(wording.comparison.finalState), ...rowLines(changed, context)]
      : [paint.heading(wording.comparison.sameFinalState)]),
    ...(rows.length === 0
      ? []
      : [
          '',
          paint.heading(wording.end),
          ...grid([{ cells: ['', names.left, names.right], paint: paint.quiet }, ...rows], 3, columns),
        ]),
    '',
    ...(rows.length === 0 ? paragraph(wording.comparison.noInvariants, 0, columns) : []),
    ...(['left', 'right'] as const).flatMap((side) => verdictLines(runs[side], names[side], context)),
  ];
}

function verdictLines(run: Run, name: string, { wording, paint, columns }: Context): string[] {
  const failed = run.trace.find((event) => event.kind === 'program-failed');
  const details = programDetails(run, wording).flatMap((line) => differenceLine(line, 3, columns));
  if (failed)
    return [...paragraph(`${name}: ${programFailureText(failed, wording)}`, 0, columns).map(paint.bad), ...details];
  const violated = run.invariants.filter(({ verdict }) => verdict === 'violated');
  const sentences = violated.flatMap(({ evidence, furtherEvidence }) => [
    ...evidence.map(
      ({ code, step, args, shownArgs }) =>
        excerpt(wording.evidence[code](args, shownArgs), limits.report.passageChars, wording) + wording.atStep(step),
    ),
    ...(furtherEvidence > 0 ? [wording.atEnd.furtherEvidence(furtherEvidence) ?? ''] : []),
  ]);
  const { violates, violatesNothing, inconclusive } = wording.comparison;
  const names = violated.map((invariant) => invariant.name).join(', ');
  const conclusion =
    names === ''
      ? paragraph(violatesNothing(name), 0, columns).map(paint.good)
      : paragraph(violates(name, names), 0, columns).map(paint.bad);
  return [
    ...(run.invariants.length === 0 ? [] : conclusion),
    ...[...new Set(sentences)].flatMap((sentence) => paragraph(sentence, 3, columns)),
    ...(isInconclusive(run) ? paragraph(inconclusive(name), 3, columns).map(paint.warning) : []),
    ...details,
  ];
}

/**
 * The verdict alone is not enough: a compared variant often fails the scenario's expectations, and that verdict takes
 * precedence over `inconclusive`. A branch without invariants gets a separate message.
 */
function isInconclusive({ verdict, invariants, trace }: Run): boolean {
  const isIncomplete = trace
    .filter((event) => !isOptionalOperation(event))
    .some(({ kind }) => kind === 'fault-unfired' || kind === 'step-skipped' || kind === 'run-stopped');
  return isIncomplete || (verdict === 'inconclusive' && invariants.length > 0);
}
