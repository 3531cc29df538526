import type { Language } from '../../model/text.js';
import { visible } from '../text/visible.js';
import { wordings } from '../wording/wordings.js';
import { matrixOf } from './matrix.js';
import { explanation, toldSteps } from './story.js';
import { coverage, grouped, headingOf, verdictText } from './summary.js';
import type { NamedExploration } from './text.js';

/** The exploration report as Markdown, for a page or a pull request comment. */
export function renderExplorationMarkdown(explorations: readonly NamedExploration[], lang: Language): string {
  const wording = wordings[lang];
  const texts = wording.exploration;
  const { heading, rows, invariants, notes } = matrixOf(explorations, wording);
  const parts = [
    ...explorations.flatMap(({ name, exploration }) => [
      `## ${text(headingOf(exploration, name, lang))}`,
      text(verdictText(exploration, wording)),
    ]),
    ...explorations.flatMap(({ name, exploration: { counterexample, callSites, ends }, replay }) => {
      if (!counterexample)
        return ends.some(({ violated }) => violated.length > 0) ? [text(`${name}: ${texts.notFound}`)] : [];
      const { faults, schedule } = counterexample;
      const steps = toldSteps(counterexample, callSites, wording, lang).map((step, index) => {
        const more = [step.operations, ...step.faults].filter((each) => each !== '').join(' — ');
        return `${index + 1}. ${text(step.heading)}${more === '' ? '' : `: ${text(more)}`}`;
      });
      return [
        `### ${text(`${name}: ${texts.shortest(faults, schedule.steps.length)}`)}`,
        steps.join('\n'),
        ...[texts.drained, ...explanation(counterexample, wording)].map(text),
        ...(replay === null ? [] : [`\`\`\`\n${replay}\n\`\`\``]),
      ];
    }),
    ...(rows.length === 0 ? [] : [`### ${text(texts.oneFault)}`, table([heading, ...rows.map(({ cells }) => cells)])]),
    ...(invariants.length === 0
      ? []
      : [`✗ ${texts.violated}: ${invariants.map((name, index) => `${index + 1} ${text(name)}`).join(', ')}`]),
    ...notes.map(text),
    ...explorations.flatMap(({ name, exploration }) => [
      `### ${text(`${name}: ${texts.statistics}`)}`,
      coverage(exploration, wording, lang).map(text).join('\n'),
      ...(exploration.ends.length === 0
        ? []
        : [
            table([
              [texts.schedules, texts.violated],
              ...exploration.ends.map(({ count, violated }) => [
                grouped(count, lang),
                violated.join(', ') || texts.nothing,
              ]),
            ]),
          ]),
    ]),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function text(plain: string): string {
  return visible(plain).replaceAll(/[\\`*_[\]<>|#]/g, '\\$&');
}

function table([heading = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(text).join(' | ')} |`;
  return [line(heading), `| ${heading.map(() => '---').join(' | ')} |`, ...rows.map(line)].join('\n');
}
