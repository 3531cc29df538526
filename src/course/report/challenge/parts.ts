// Renders a challenge's goal and source text without the surrounding YAML.

import { findDeclared } from '../../../common/model/instance-name.ts';
import { wrapValue } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { CodeRole } from '../../../simulator/programs/inline/commands.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import type { Challenge, ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';
import { describeGoal } from './conditions.ts';
import { splitGoal } from './goal.ts';
import { highlight, type SyntaxSpan } from './highlight.ts';

export function goalLines(
  scenario: Scenario,
  { kind }: Challenge,
  format: Formatter,
  goal = describeGoal(scenario),
): string[] {
  const { language, paint } = format;
  const heading = `${scenario.title[language]} · ${challengeWordings[language].kinds[kind === 'fix' ? kind : 'break']}`;
  return [...format.prose(heading, 0).map(paint.heading), ...wrapGoal(goal[language], format)];
}

export function wrapGoal(goal: string, format: Formatter): string[] {
  const wrapItem = (item: string) =>
    format.prose(item, 2).map((line, index) => (index === 0 ? `- ${line.trimStart()}` : line));
  return splitGoal(goal).flatMap((block) => (Array.isArray(block) ? block.flatMap(wrapItem) : format.prose(block, 0)));
}

function roleOf(part: ChallengePart, { processes }: Scenario): CodeRole {
  return findDeclared(part.of, processes)?.program as CodeRole;
}

export function partTitle(part: ChallengePart, scenario: Scenario, { language }: Formatter): string {
  const { parts } = challengeWordings[language];
  const title = parts[part.kind === 'schema' ? 'schema' : roleOf(part, scenario)](part.of);
  const isFixChallenge = scenario.challenge?.kind === 'fix';
  const isReadOnly = part.solution === null;
  return isFixChallenge && isReadOnly ? `${title} (${parts.fixed})` : title;
}

export function splitLines(text: string): string[] {
  return text.trim() === '' ? [] : text.trimEnd().split('\n');
}

/** Renders a part with line numbers. `markedLines` lists the 1-based lines to point at. */
export function partLines(
  part: ChallengePart,
  text: string,
  scenario: Scenario,
  format: Formatter,
  markedLines: readonly number[] = [],
): string[] {
  return [
    ...format.prose(partTitle(part, scenario, format), 0).map(format.paint.quiet),
    ...numberedLines(text, markedLines, format).flat(),
  ];
}

/** Renders each line of the text, wrapped into one or more rows. */
export function numberedLines(text: string, markedLines: readonly number[], format: Formatter): string[][] {
  const { paint, columns } = format;
  const lines = splitLines(text).map((line) => escapeControlChars(line.replaceAll('\t', '  ')));
  const spans = highlight(lines.join('\n'));
  return lines.map((line, index) => {
    const isMarked = markedLines.includes(index + 1);
    const margin = lineMargin(index + 1, isMarked);
    let end = 0;
    return wrapValue(line, columns - margin.length).map((row, rowIndex) => {
      const code = row.trimStart();
      const start = line.indexOf(code, end);
      end = start + code.length;
      const painted = start < 0 ? code : paintSpans(spans[index] ?? [], format, start, end);
      const paintMargin = isMarked ? paint.warning : paint.quiet;
      const gutter = rowIndex === 0 ? paintMargin(margin) : ' '.repeat(margin.length);
      const indentation = row.slice(0, row.length - code.length);
      return gutter + indentation + painted;
    });
  });
}

export function lineMargin(line: number, isMarked: boolean): string {
  return `${isMarked ? '▶' : ' '}${String(line).padStart(2)}  `;
}

/** Colors the characters of a line from `start` up to `end`. */
export function paintSpans(spans: readonly SyntaxSpan[], { paint }: Formatter, start = 0, end = Infinity): string {
  const colors = {
    plain: String,
    keyword: paint.code,
    parameter: paint.question,
    literal: paint.good,
    comment: paint.quiet,
  };
  let painted = '';
  let offset = 0;
  for (const { kind, text } of spans) {
    painted += colors[kind](text.slice(Math.max(0, start - offset), Math.max(0, end - offset)));
    offset += text.length;
  }
  return painted;
}
