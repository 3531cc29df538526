import { correctionLabel } from '../../../common/model/correction.ts';
import { wrapValue } from '../../../common/text/layout.ts';
import { blankUnsafe } from '../../../common/text/visible.ts';
import { type CodeHint, type HintPlace, locateHint } from '../../../simulator/programs/inline/diagnosis/hint.ts';
import { spanFrame } from '../../../simulator/report/errors/diagnostics.ts';
import { LineIndex } from '../../../simulator/report/errors/line-index.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';

/** Shows the hint's line of `text` with carets under the word, and then the corrected line. */
export function hintFrameLines(
  hint: HintPlace & Pick<CodeHint, 'correctedLine'>,
  text: string,
  { paint, columns, language }: Formatter,
): string[] {
  const line = text.split('\n')[hint.line - 1] ?? '';
  const { start, end } = locateHint(hint, line);
  const padding = '\n'.repeat(hint.line - 1);
  const offset = padding.length - Math.max(0, line.search(/\S/));
  const span = { start: offset + start, end: offset + end };
  const [code = '', carets = ''] = spanFrame(new LineIndex(padding + line.trim()), span, columns);
  const frame = [paint.code(code), paint.warning(carets)];
  if (hint.correctedLine === null) return frame;
  const margin = ` ${hint.line} | `;
  const rows = wrapValue(blankUnsafe(hint.correctedLine), columns - margin.length);
  return [
    ...frame,
    `  ${correctionLabel[language]}`,
    ...rows.map((row, index) => paint.good((index === 0 ? margin : margin.replace(/\d/g, ' ')) + row)),
  ];
}
