import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import type { GradingResult } from '../../../../src/course/challenge/grade-code.ts';

/** Renders the feedback below the numbered code, so that a reviewer can check one against the other. */
export function renderFeedback(end: GradingResult, texts: PartTexts): string {
  if (end.kind === 'won') return `won\n${end.tried.en}\n${end.tried.ru}`;
  if (end.kind !== 'lost') return `${end.kind}\n${end.why.en}`;
  const code = Object.entries(texts).flatMap(([id, text]) =>
    (id.startsWith('code:') ? text.split('\n') : []).map((source, at) => {
      const isMarked = end.lines.some(({ part, line }) => part === id && line === at + 1);
      return `${isMarked ? '▶' : ' '} ${at + 1} ${source}`.trimEnd();
    }),
  );
  return [...code, `${end.what.en} ${end.why.en}`, `${end.what.ru} ${end.why.ru}`].join('\n');
}
