import {
  type Culprit,
  culpritTexts,
  describeCulprit,
  isGap,
  listCulpritLines,
} from '../../wording/challenge-culprit.js';
import type { Formatter } from '../formatter.js';
import { hintFrameLines } from './code-hint.js';
import { numberedLines } from './parts.js';

/** Shows the result of a search for the faulty line. `textOf` returns the student's text of a part. */
export function culpritLines(culprit: Culprit | null, textOf: (part: string) => string, format: Formatter): string[] {
  const { language, paint } = format;
  if (!culprit) return format.prose(culpritTexts.notFound[language], 0).map(paint.quiet);
  return [
    ...format.prose(`${describeCulprit(culprit)[language]}:`, 0).map(paint.heading),
    ...quoteCulprit(culprit, textOf(culprit.part), format),
  ];
}

function quoteCulprit(culprit: Culprit, text: string, format: Formatter): string[] {
  const { edit, line, lastLine, clause, correctedLine } = culprit;
  if (clause) return hintFrameLines({ line, ...clause, correctedLine }, text, format);
  const markedLines = isGap(culprit) ? [] : listCulpritLines(culprit).map((marked) => marked.line);
  const rows = numberedLines(text, markedLines, format)
    .slice(line - 1, lastLine)
    .flat();
  const gap = format.paint.warning('▶    …');
  if (edit === 'add-before') return [gap, ...rows];
  return edit === 'add-after' ? [...rows, gap] : rows;
}
