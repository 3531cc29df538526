// Renders a challenge's goal and source text without the surrounding YAML.

import { wrapValue } from '../../../common/text/layout.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { CodeRole } from '../../../simulator/programs/written/code.js';
import type { Challenge, ChallengePart } from '../../../simulator/scenario/challenge.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import { challengeWordings } from '../../wording/challenge-wordings.js';
import type { Formatter } from '../formatter.js';

export function goalLines({ title }: Scenario, { kind, goal }: Challenge, format: Formatter): string[] {
  const { language, paint } = format;
  const heading = `${title[language]} · ${challengeWordings[language].kinds[kind]}`;
  return [...format.prose(heading, 0).map(paint.heading), ...format.prose(goal[language], 0)];
}

export function roleOf({ of }: ChallengePart, { processes }: Scenario): CodeRole {
  return processes.find(({ name }) => name === of)?.program as CodeRole;
}

export function partTitle(part: ChallengePart, scenario: Scenario, { language }: Formatter): string {
  const { parts } = challengeWordings[language];
  const title = parts[part.kind === 'schema' ? 'schema' : roleOf(part, scenario)](part.of);
  return scenario.challenge?.kind === 'mend' && part.solution === null ? `${title} (${parts.fixed})` : title;
}

export function splitLines(text: string): string[] {
  return text.trim() === '' ? [] : text.trimEnd().split('\n');
}

/** Renders a part with line numbers. `marked` is the 1-based line to highlight. */
export function partLines(
  part: ChallengePart,
  text: string,
  scenario: Scenario,
  format: Formatter,
  marked?: number,
): string[] {
  const { paint, columns } = format;
  const numbered = splitLines(text).flatMap((line, index) => {
    const isMarked = index + 1 === marked;
    const margin = `${isMarked ? '▶' : ' '}${String(index + 1).padStart(2)}  `;
    return wrapValue(escapeControlChars(line.replaceAll('\t', '  ')), columns - margin.length).map(
      (piece, at) =>
        (at === 0 ? (isMarked ? paint.warning : paint.quiet)(margin) : ' '.repeat(margin.length)) + paint.code(piece),
    );
  });
  return [...format.prose(partTitle(part, scenario, format), 0).map(paint.quiet), ...numbered];
}
