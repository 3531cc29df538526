import type { Language } from '../../../common/model/text.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { wordings } from '../../wording/wordings.js';
import { logLines } from '../findings/external-handler.js';
import { assumptionTexts } from './assumptions.js';
import { describeBugPattern } from './bug-patterns.js';
import { listFailures, needsMatrix } from './checked.js';
import { buildChecklist, summarizeFailure } from './checklist.js';
import { causeTexts, type StepSummary, shortestTitle, summarizeSteps, violationTexts } from './counterexample.js';
import { passCoverageTexts, suggestsThorough, untestedTexts } from './coverage.js';
import { drainTexts } from './drain.js';
import { summarizeErrors } from './errors.js';
import { loggedErrorTexts } from './logged-errors.js';
import { buildFootnotes, buildMatrix } from './matrix.js';
import { listMarker } from './module-assumptions.js';
import { moduleWarningTexts } from './modules.js';
import { coverageTexts, formatCount, formatHeading, notFoundText, verdictText } from './summary.js';
import type { NamedExploration } from './text.js';
import { uncaughtTexts, uncaughtTitle } from './uncaught.js';

/** The exploration report as Markdown, for a page or a pull request comment. */
export function renderExplorationMarkdown(explorations: readonly NamedExploration[], lang: Language): string {
  const wording = wordings[lang];
  const parts = [
    ...explorations.flatMap(({ name, exploration, warnings = [], thoroughCommand = null }) => [
      `## ${escapeMarkdown(formatHeading(exploration, name, lang))}`,
      escapeMarkdown(verdictText(exploration, wording)),
      buildChecklist(exploration, wording)
        .map((row) => `- ${row.mark} **${row.name}** ${escapeMarkdown(row.text)}`)
        .join('\n'),
      [
        ...untestedTexts(exploration, 'warning', wording),
        ...moduleWarningTexts(exploration.scenario, lang),
        ...passCoverageTexts(exploration, wording, lang),
      ]
        .map((text) => (text.startsWith(listMarker) ? '  ' : listMarker) + escapeMarkdown(text))
        .join('\n'),
      suggestsThorough(exploration) ? renderCommand(thoroughCommand) : '',
      ...warnings.map((kind) => escapeMarkdown(describeBugPattern(kind, 'warning', wording))),
    ]),
    ...explorations.flatMap((exploration) => counterexampleParts(exploration, lang)),
    ...explorations.flatMap((exploration) => uncaughtParts(exploration, lang)),
    ...explorations.flatMap((exploration) => failureParts(exploration, lang)),
    ...explorations.flatMap((exploration) => errorParts(exploration, lang)),
    ...(explorations.some(({ exploration }) => needsMatrix(exploration)) ? matrixParts(explorations, lang) : []),
    ...explorations.flatMap((exploration) => statisticsParts(exploration, lang)),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function counterexampleParts({ name, exploration, replay }: NamedExploration, lang: Language): string[] {
  const wording = wordings[lang];
  const { counterexample, ends } = exploration;
  if (!counterexample) {
    const hasViolations = ends.some(({ violated }) => violated.length > 0);
    return hasViolations ? [escapeMarkdown(`${name}: ${notFoundText(exploration, wording)}`)] : [];
  }
  return [
    `### ${escapeMarkdown(`${name}: ${shortestTitle(counterexample, wording)}`)}`,
    renderSteps(summarizeSteps(counterexample, exploration, wording, lang)),
    ...[
      ...drainTexts(counterexample, wording, lang).flat(),
      ...violationTexts(counterexample, exploration, wording),
      ...causeTexts(exploration, wording),
      ...assumptionTexts(counterexample, exploration, wording),
      ...loggedErrorTexts(counterexample.run, lang).flat(),
    ].map(escapeMarkdown),
    logLines(counterexample.run, wording)
      .map((line) => `    ${escapeControlChars(line)}`)
      .join('\n'),
    renderCommand(replay),
  ];
}

function matrixParts(explorations: readonly NamedExploration[], lang: Language): string[] {
  const wording = wordings[lang];
  const texts = wording.exploration;
  const matrix = buildMatrix(explorations, wording);
  const { heading, rows } = matrix;
  return [
    ...(rows.length + matrix.notes.length === 0 ? [] : [`### ${escapeMarkdown(texts.singleFaultHeading)}`]),
    ...(rows.length === 0 ? [] : [renderTable([heading, ...rows.map(({ cells }) => cells)])]),
    ...buildFootnotes(matrix, wording).map(escapeMarkdown),
  ];
}

function failureParts({ name, exploration, failureReplays = [] }: NamedExploration, lang: Language): string[] {
  return listFailures(exploration).flatMap((failure, index) => {
    const { title, situation, findings, cause, steps, drain, log, advice } = summarizeFailure(
      failure,
      exploration,
      wordings[lang],
    );
    return [
      `### ${escapeMarkdown(`${name}: ${title}`)}`,
      ...[situation, ...findings, ...cause].map(escapeMarkdown),
      renderSteps(steps),
      ...[...drain.flat(), ...log.flat(), ...advice].map(escapeMarkdown),
      renderCommand(failureReplays[index] ?? null),
    ];
  });
}

function uncaughtParts({ uncaught = [] }: NamedExploration, lang: Language): string[] {
  return uncaught.flatMap((example) => [
    `### ${uncaughtTitle[lang]}`,
    ...uncaughtTexts(example, lang).map(escapeMarkdown),
    renderCommand(example.replay ?? null),
  ]);
}

function errorParts({ name, exploration, errorReplays = [] }: NamedExploration, lang: Language): string[] {
  return summarizeErrors(exploration, wordings[lang], lang).flatMap(({ title, steps, finding }, index) => [
    `### ${escapeMarkdown(`${name}: ${title}`)}`,
    renderSteps(steps),
    escapeMarkdown(finding),
    renderCommand(errorReplays[index] ?? null),
  ]);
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
  const wording = wordings[lang];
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
