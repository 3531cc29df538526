import { limits } from '../../common/base/limits.ts';
import type { Language } from '../../common/model/text.ts';
import { wrapHanging, wrapParagraph } from '../../common/text/layout.ts';
import { type ColorLevel, createPalette, type Palette } from '../../common/text/paint.ts';
import { type GridRow, renderTextTable, tableFits } from '../../common/text/table.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Exploration } from '../exploration.ts';
import { type ExploreWording, exploreWordings } from '../messages/explore-wordings.ts';
import { violatedInvariants } from '../violations.ts';
import { describeBugPattern } from './bug-patterns.ts';
import { type CheckedExploration, needsMatrix } from './checked.ts';
import { buildChecklist } from './checklist.ts';
import type { StepSummary } from './counterexample.ts';
import { passAssumptionTexts, passCoverageTexts, suggestsThorough } from './coverage.ts';
import { summarizeFirstExample } from './first-example.ts';
import { buildFootnotes, buildMatrix, fitMatrix, type Matrix } from './matrix.ts';
import { listMarker } from './module-assumptions.ts';
import { type Block, listFailureBlocks, listResultWarnings, type NamedExploration } from './sections.ts';
import { coverageTexts, formatCount, formatHeading, verdictText } from './summary.ts';
import { evaluateExploration } from './verdict.ts';

export interface ExplorationTextOptions {
  readonly columns: number;
  readonly color: ColorLevel;
  readonly lang: Language;
}

interface Context {
  readonly wording: ExploreWording;
  readonly paint: Palette;
  readonly columns: number;
  readonly lang: Language;
}

/** The output of `explore`: the result, the shortest counterexample, the fault matrix and the statistics. */
export function renderExploration(explorations: readonly NamedExploration[], options: ExplorationTextOptions): string {
  const context = createContext(options);
  const hasSeveralVariants = explorations.length > 1;
  const lines = [
    ...explorations.flatMap((exploration, index) => [
      ...(index === 0 ? [] : ['']),
      ...resultLines(exploration, context),
    ]),
    ...listFailureBlocks(explorations, context.lang).flatMap((block) => blockLines(block, hasSeveralVariants, context)),
    ...(explorations.some(({ exploration }) => needsMatrix(exploration)) ? matrixLines(explorations, context) : []),
    ...explorations.flatMap((exploration) => assumptionLines(exploration, hasSeveralVariants, context)),
    ...explorations
      .filter(({ exploration }) => !exploration.suggestedInvariant)
      .flatMap((exploration) => statisticsLines(exploration, hasSeveralVariants, context)),
  ];
  return `${lines.join('\n')}\n`;
}

function resultLines(named: NamedExploration, context: Context): string[] {
  const { name, exploration, warnings = [], thoroughCommand } = named;
  const { wording, paint, columns, lang } = context;
  return [
    ...wrapParagraph(formatHeading(exploration, name, lang), 0, columns).map(paint.heading),
    ...wrapParagraph(verdictText(exploration, wording), 0, columns).map(verdictPaint(exploration, paint)),
    // A wrapped line could not be pasted.
    ...(exploration.suggestedInvariant ? ['', escapeControlChars(exploration.suggestedInvariant)] : []),
    ...checklistLines(exploration, context),
    ...listResultWarnings(named, lang).flatMap((text) => wrapParagraph(text, 3, columns).map(paint.warning)),
    ...passCoverageTexts(exploration, wording).flatMap((text) => wrapParagraph(text, 3, columns)),
    ...(thoroughCommand && suggestsThorough(exploration)
      ? [`${wording.exploration.conditions.testThem} ${thoroughCommand}`]
      : []),
    ...warnings.flatMap((kind) =>
      wrapParagraph(describeBugPattern(kind, 'warning', wording), 0, columns).map(paint.warning),
    ),
  ];
}

function checklistLines(exploration: CheckedExploration, { wording, paint, columns }: Context): string[] {
  const rows = buildChecklist(exploration, wording);
  const paints = {
    held: paint.good,
    failed: paint.bad,
    'not-applicable': paint.quiet,
    untested: paint.warning,
    incomplete: paint.warning,
  };
  const nameWidth = Math.max(0, ...rows.map(({ name }) => name.length));
  return rows.flatMap(({ name, status, mark, text }) => {
    const label = ` ${mark} ${name.padEnd(nameWidth)}  `;
    const [first = '', ...rest] = wrapParagraph(text, label.length, columns);
    return [paints[status](label) + first.trimStart(), ...rest];
  });
}

/** Exit code 0 is not green if it hides a violation that is not a deliberate bug. */
function verdictPaint(exploration: Exploration, paint: Palette): Palette['good'] {
  const verdict = evaluateExploration(exploration);
  if (verdict !== 'as-expected') return verdict === 'inconclusive' ? paint.warning : paint.bad;
  if (exploration.expected === 'breaks') return paint.good;
  return violatedInvariants(exploration).length === 0 ? paint.good : paint.warning;
}

/** They follow the fault table, so that the result of a module fits one screen too. */
function assumptionLines(
  { name, exploration }: NamedExploration,
  hasSeveralVariants: boolean,
  { paint, columns, lang }: Context,
): string[] {
  const lines = passAssumptionTexts(exploration, lang).flatMap((text) =>
    text.startsWith(listMarker) ? wrapHanging(text, 3, columns) : wrapParagraph(text, 0, columns),
  );
  const heading = hasSeveralVariants ? wrapParagraph(name, 0, columns).map(paint.heading) : [];
  return lines.length === 0 ? [] : ['', ...heading, ...lines];
}

function statisticsLines(
  { name, exploration }: NamedExploration,
  hasSeveralVariants: boolean,
  context: Context,
): string[] {
  const { wording, paint, columns, lang } = context;
  const { ends } = exploration;
  const { schedules, violated, nothing, statistics } = wording.exploration;
  const rows = ends.map((end) => ({
    cells: [formatCount(end.count, lang), end.violated.join(', ') || nothing],
    paint: end.violated.length > 0 ? paint.bad : paint.good,
  }));
  const headerRow = { cells: [schedules, violated], paint: paint.quiet };
  return [
    '',
    ...wrapParagraph(hasSeveralVariants ? `${name}: ${statistics}` : statistics, 0, columns).map(paint.heading),
    ...coverageTexts(exploration, wording, lang).flatMap((text) => wrapParagraph(text, 3, columns)),
    ...(rows.length === 0 ? [] : ['', ...renderTextTable([headerRow, ...rows], 1, columns)]),
  ];
}

/** One combined table if it fits, otherwise one table per exploration. */
function matrixLines(explorations: readonly NamedExploration[], context: Context): string[] {
  const rowPaint = ({ isViolated, isUntested }: Matrix['rows'][number]) => {
    if (isViolated === null) return context.paint.heading;
    if (isUntested) return context.paint.warning;
    return isViolated ? context.paint.bad : context.paint.good;
  };
  const rowsOf = ({ heading, rows }: Matrix): GridRow[] => [
    { cells: heading, paint: context.paint.quiet },
    ...rows.map((row) => ({ cells: row.cells, paint: rowPaint(row) })),
  ];
  const combined = buildMatrix(explorations, context.wording);
  const isTooWide = explorations.length > 1 && !tableFits(rowsOf(combined), 1, context.columns);
  const explorationsPerTable = isTooWide ? explorations.map((exploration) => [exploration]) : [explorations];
  return explorationsPerTable.flatMap((tableExplorations) => {
    const matrix = buildMatrix(tableExplorations, context.wording);
    return matrix.rows.length + matrix.notes.length === 0
      ? []
      : tableLines(matrix, rowsOf(matrix), isTooWide ? (tableExplorations[0]?.name ?? '') : '', context);
  });
}

function tableLines(
  matrix: Matrix,
  rows: readonly GridRow[],
  name: string,
  { wording, paint, columns }: Context,
): string[] {
  const { singleFaultHeading } = wording.exploration;
  return [
    '',
    ...wrapParagraph(name === '' ? singleFaultHeading : `${name}: ${singleFaultHeading}`, 0, columns).map(
      paint.heading,
    ),
    ...(matrix.rows.length === 0 ? [] : renderTextTable(fitMatrix(rows, 1, columns), 1, columns)),
    ...buildFootnotes(matrix, wording).flatMap((note) => wrapParagraph(note, 3, columns)),
  ];
}

function blockLines(block: Block, hasSeveralVariants: boolean, context: Context): string[] {
  const { wording, paint, columns } = context;
  switch (block.kind) {
    case 'heading': {
      const title = hasSeveralVariants && block.name ? `${block.name}: ${block.text}` : block.text;
      return ['', ...wrapParagraph(title, 0, columns).map(block.isWarning ? paint.warning : paint.heading)];
    }
    case 'notice':
      return ['', ...wrapParagraph(block.text, 0, columns).map(paint.warning)];
    case 'paragraph':
      return wrapParagraph(block.text, 3, columns);
    case 'advice':
      return wrapParagraph(block.text, 3, columns).map(paint.warning);
    case 'detail':
      return wrapParagraph(block.text, 5, columns);
    case 'finding':
      return wrapHanging((block.mark ?? '') + block.text, 3, columns).map(block.isWarning ? paint.warning : paint.bad);
    case 'steps':
      return stepLines(block.steps, context);
    case 'lists':
      return drainLines(block.lists, context);
    case 'log':
      return block.lines.map((line) => paint.quiet(`   ${escapeControlChars(line)}`));
    case 'replay':
      return block.command ? [`${wording.exploration.replay} ${block.command}`] : [];
  }
}

function drainLines(phases: readonly (readonly string[])[], { paint, columns }: Context): string[] {
  return phases.flatMap(([sentence = '', ...units]) => [
    ...wrapParagraph(sentence, 3, columns),
    ...units.flatMap((unit) => wrapHanging(unit, 5, columns).map(paint.quiet)),
  ]);
}

/** The counterexample of a search that is still running. */
export function firstCounterexampleLines(soFar: CheckedExploration, options: ExplorationTextOptions): string[] {
  const context = createContext(options);
  const { wording, paint, columns } = context;
  const { title, steps, findings } = summarizeFirstExample(soFar, wording);
  return [
    ...wrapParagraph(title, 0, columns).map(paint.heading),
    ...stepLines(steps, context),
    ...findings.flatMap((text) => wrapHanging(text, 3, columns).map(paint.bad)),
  ];
}

/** The checklist of a search that is going deeper. */
export function firstDepthLines(soFar: CheckedExploration, options: ExplorationTextOptions): string[] {
  const context = createContext(options);
  const { wording, paint, columns } = context;
  return [
    ...wrapParagraph(wording.exploration.depth.soFar, 0, columns).map(paint.heading),
    ...checklistLines(soFar, context),
  ];
}

function createContext({ columns, color, lang }: ExplorationTextOptions): Context {
  const paint = createPalette(color);
  return { wording: exploreWordings[lang], paint, columns: Math.max(limits.minimumColumns, columns), lang };
}

function stepLines(steps: readonly StepSummary[], { paint, columns }: Context): string[] {
  const indent = Math.max(3, String(steps.at(-1)?.number ?? steps.length).length + 1);
  return steps.flatMap(({ number, heading, operations, faults }, index) => {
    const [first = '', ...rest] = wrapParagraph(heading, indent, columns);
    return [
      String(number ?? index + 1).padEnd(indent) + first.trimStart(),
      ...rest,
      ...(operations === '' ? [] : wrapParagraph(operations, 5, columns).map(paint.quiet)),
      ...faults.flatMap((text) => wrapParagraph(text, 5, columns).map(paint.warning)),
    ];
  });
}
