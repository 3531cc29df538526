import { type Language, toOneLine } from '../common/model/text.ts';
import { wrapParagraph } from '../common/text/layout.ts';
import type { RecapRule } from '../simulator/catalog/course.ts';

/** Lays out the rules as a numbered list. The linker measures the same lines that `list recap` prints. */
export function wrapRecap(rules: readonly RecapRule[], language: Language, columns: number): string[] {
  const indent = `${rules.length}. `.length;
  return rules.flatMap(({ text, lesson }, index) => {
    const rule = toOneLine(text[language]);
    const [first = '', ...rest] = wrapParagraph(lesson ? `${rule} (${lesson})` : rule, indent, columns);
    return [`${index + 1}. `.padStart(indent) + first.trimStart(), ...rest];
  });
}
