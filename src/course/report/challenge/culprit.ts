import type { Formatter } from '../../../simulator/report/formatter.ts';
import {
  type Culprit,
  culpritTexts,
  describeCulprit,
  describeLink,
  isGap,
  type LossAdvice,
  listCulpritLines,
  type Numbering,
} from '../../messages/challenge-culprit.ts';
import { hintFrameLines } from './code-hint.ts';
import { numberedLines } from './parts.ts';

/** Shows the result of a search for the faulty line. `textOf` returns the student's text of a part. */
export function adviceLines(
  advice: LossAdvice,
  textOf: (part: string) => string,
  numbering: Numbering,
  format: Formatter,
): string[] {
  const { language, paint } = format;
  if (advice.kind === 'no-line')
    return [
      ...format.prose(culpritTexts.notFound[language], 0).map(paint.quiet),
      ...(advice.missing ? format.prose(advice.missing[language], 0).map(paint.heading) : []),
    ];
  const { culprit, link } = advice;
  const isNumbered = numbering(culprit.part);
  const quote = isNumbered ? quoteCulprit : quoteWithoutNumbers;
  return [
    ...format.prose(`${describeCulprit(culprit, isNumbered)[language]}:`, 0).map(paint.heading),
    ...quote(culprit, textOf(culprit.part), format),
    ...(link ? format.prose(describeLink(link, culprit, numbering)[language], 0) : []),
  ];
}

function quoteWithoutNumbers(culprit: Culprit, text: string, format: Formatter): string[] {
  const { line, lastLine } = culprit;
  const marker = isGap(culprit) ? ' ' : '▶';
  const quoted = text.split('\n').slice(line - 1, lastLine);
  return withGap(
    culprit,
    quoted.flatMap((code) => format.item(`${marker} ${code.trim()}`, 0)).map(format.paint.code),
    format,
  );
}

function quoteCulprit(culprit: Culprit, text: string, format: Formatter): string[] {
  const { line, lastLine, clause, correctedLine } = culprit;
  if (clause) return hintFrameLines({ line, ...clause, correctedLine }, text, format);
  const markedLines = isGap(culprit) ? [] : listCulpritLines(culprit).map((marked) => marked.line);
  const rows = numberedLines(text, markedLines, format)
    .slice(line - 1, lastLine)
    .flat();
  return withGap(culprit, rows, format);
}

function withGap({ edit }: Culprit, rows: string[], format: Formatter): string[] {
  const gap = format.paint.warning('▶    …');
  if (edit === 'add-before') return [gap, ...rows];
  return edit === 'add-after' ? [...rows, gap] : rows;
}
