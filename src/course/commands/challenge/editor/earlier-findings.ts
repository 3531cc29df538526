// What the editor repeats of the last grading search, once the student has changed the code.

import type { ChallengePart } from '../../../../simulator/scenario/challenge.ts';
import type { PartTexts } from '../../../challenge/edited-challenge.ts';
import type { GradingResult } from '../../../challenge/grade-code.ts';
import { splitLines } from '../../../report/challenge/parts.ts';
import type { Screen } from '../screen.ts';

export interface LastGrading {
  readonly result: GradingResult;
  readonly texts: PartTexts;
}

/** `findings` refer to lines by number, so only the headline of a loss remains after a line has moved. */
export function recallFindings(
  findings: readonly string[][],
  grading: LastGrading | null,
  parts: readonly ChallengePart[],
  texts: PartTexts,
  screen: Screen,
): string[][] {
  if (!grading || findings.flat().length === 0) return [];
  const { format } = screen;
  const versions = parts.map(({ id, start }) => ({
    before: toLines(grading.texts[id] ?? start),
    after: toLines(texts[id] ?? start),
  }));
  if (versions.every(({ before, after }) => before.join('\n') === after.join('\n'))) return [...findings];
  const label = format.paint.quiet(screen.texts.editor.beforeEdit);
  if (versions.every(({ before, after }) => keepsLineNumbers(before, after)))
    return findings
      .filter((block) => block.length > 0)
      .map((block, index) => (index === 0 ? [label, ...block] : block));
  if (grading.result.kind !== 'lost') return [];
  return [[label, ...format.item(`✗ ${grading.result.what[format.language]}`, 0).map(format.paint.bad)]];
}

function toLines(text: string): string[] {
  return splitLines(text).map((line) => line.trim());
}

/** Whether lines were only changed in place, or only appended. */
export function keepsLineNumbers(before: readonly string[], after: readonly string[]): boolean {
  const isChangedInPlace = (line: string) => before.length === after.length && !after.includes(line);
  return before.every((line, index) => line === after[index] || isChangedInPlace(line));
}
