import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { exploreWordings } from '../messages/explore-wordings.ts';
import { describeBugPattern } from './bug-patterns.ts';
import { needsMatrix } from './checked.ts';
import { buildChecklist } from './checklist.ts';
import type { StepSummary } from './counterexample.ts';
import { passAssumptionTexts, passCoverageTexts, suggestsThorough } from './coverage.ts';
import { buildFootnotes, buildMatrix } from './matrix.ts';
import { listMarker } from './module-assumptions.ts';
import type { NamedExploration } from './sections.ts';
import { type Block, listFailureBlocks, listResultWarnings } from './sections.ts';
import { coverageTexts, formatCount, formatHeading, verdictText } from './summary.ts';

/** The exploration report as Markdown, for a page or a pull request comment. */
export function renderExplorationMarkdown(explorations: readonly NamedExploration[], lang: Language): string {
  const parts = [
    ...explorations.flatMap((named) => resultParts(named, lang)),
    ...listFailureBlocks(explorations, lang).flatMap(blockParts),
    ...(explorations.some(({ exploration }) => needsMatrix(exploration)) ? matrixParts(explorations, lang) : []),
    ...explorations
      .filter(({ exploration }) => !exploration.suggestedInvariant)
      .flatMap((exploration) => statisticsParts(exploration, lang)),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function resultParts(named: NamedExploration, lang: Language): string[] {
  const { name, exploration, warnings = [], thoroughCommand = null } = named;
  const wording = exploreWordings[lang];
  return [
    `## ${escapeMarkdown(formatHeading(exploration, name, lang))}`,
    escapeMarkdown(verdictText(exploration, wording)),
    renderCommand(exploration.suggestedInvariant ? escapeControlChars(exploration.suggestedInvariant) : null),
    buildChecklist(exploration, wording)
      .map((row) => `- ${row.mark} **${row.name}** ${escapeMarkdown(row.text)}`)
      .join('\n'),
    [
      ...listResultWarnings(named, lang),
      ...passCoverageTexts(exploration, wording),
      ...passAssumptionTexts(exploration, lang),
    ]
      .map((text) => (text.startsWith(listMarker) ? '  ' : listMarker) + escapeMarkdown(text))
      .join('\n'),
    suggestsThorough(exploration) ? renderCommand(thoroughCommand) : '',
    ...warnings.map((kind) => escapeMarkdown(describeBugPattern(kind, 'warning', wording))),
  ];
}

function blockParts(block: Block): string[] {
  switch (block.kind) {
    case 'heading':
    case 'notice': {
      const text = escapeMarkdown(block.name ? `${block.name}: ${block.text}` : block.text);
      return [block.kind === 'heading' ? `### ${text}` : text];
    }
    case 'steps':
      return [renderSteps(block.steps)];
    case 'lists':
      return block.lists.flat().map(escapeMarkdown);
    case 'log':
      return [block.lines.map((line) => `    ${escapeControlChars(line)}`).join('\n')];
    case 'replay':
      return [renderCommand(block.command ?? null)];
    default:
      return [escapeMarkdown(block.text)];
  }
}

function matrixParts(explorations: readonly NamedExploration[], lang: Language): string[] {
  const wording = exploreWordings[lang];
  const texts = wording.exploration;
  const matrix = buildMatrix(explorations, wording);
  const { heading, rows } = matrix;
  return [
    ...(rows.length + matrix.notes.length === 0 ? [] : [`### ${escapeMarkdown(texts.singleFaultHeading)}`]),
    ...(rows.length === 0 ? [] : [renderTable([heading, ...rows.map(({ cells }) => cells)])]),
    ...buildFootnotes(matrix, wording).map(escapeMarkdown),
  ];
}

function renderSteps(steps: readonly StepSummary[]): string {
  const lines = steps.map((step, index) => {
    const details = [step.operations, ...step.faults].filter((detail) => detail !== '').join(' — ');
    return `${step.number ?? index + 1}. ${escapeMarkdown(step.heading)}${details === '' ? '' : `: ${escapeMarkdown(details)}`}`;
  });
  // A Markdown list would renumber the steps after a folded one.
  const isFolded = steps.some(({ number = 0 }) => number > steps.length);
  return lines.map((line) => (isFolded ? listMarker + line.replace('.', '\\.') : line)).join('\n');
}

function renderCommand(command: string | null): string {
  return command === null ? '' : `\`\`\`\n${command}\n\`\`\``;
}

function statisticsParts({ name, exploration }: NamedExploration, lang: Language): string[] {
  const wording = exploreWordings[lang];
  const texts = wording.exploration;
  const rows = exploration.ends.map(({ count, violated }) => [
    formatCount(count, lang),
    violated.join(', ') || texts.nothing,
  ]);
  return [
    `### ${escapeMarkdown(`${name}: ${texts.statistics}`)}`,
    coverageTexts(exploration, wording, lang).map(escapeMarkdown).join('\n'),
    ...(rows.length === 0 ? [] : [renderTable([[texts.schedules, texts.violated], ...rows])]),
  ];
}

function escapeMarkdown(plain: string): string {
  return escapeControlChars(plain).replaceAll(/[\\`*_[\]<>|#]/g, '\\$&');
}

function renderTable([heading = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(escapeMarkdown).join(' | ')} |`;
  return [line(heading), `| ${heading.map(() => '---').join(' | ')} |`, ...rows.map(line)].join('\n');
}
