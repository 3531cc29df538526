import type { Span } from '../../common/model/diagnostic.ts';
import { textOffset } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { FailedStatement } from '../../simulator/engine/scenario-failed.ts';
import { type Wording, wordings } from '../../simulator/messages/wordings.ts';

/** A message about a scenario's text. */
export interface TextProblem {
  readonly severity: 'error' | 'warning';
  readonly message: LocalText;
  /**
   * The position in UTF-16 code units, in the text without a BOM and with LF line endings. Null if there is no
   * position.
   */
  readonly span: Span | null;
}

export function inBothLanguages<T>(write: (wording: Wording) => T): { readonly en: T; readonly ru: T } {
  return { en: write(wordings.en), ru: write(wordings.ru) };
}

/** Where a run went wrong. */
export interface FailureLocation {
  readonly line: number | null;
  readonly statement?: FailedStatement | null;
}

/**
 * Returns the span of the word that PostgreSQL's error points to, if the statement is found at or after the line.
 * Otherwise returns the whole line.
 */
export function findFailureSpan(text: string, { line, statement }: FailureLocation): Span | null {
  if (line === null) return null;
  const lines = text.split('\n', line);
  const lineText = lines.at(-1) ?? '';
  const lineStart = lines.join('\n').length - lineText.length;
  const word = statement && findWord(text, lineStart, statement);
  return (
    word ?? { start: lineStart + Math.max(0, lineText.search(/[^\s-]/)), end: lineStart + lineText.trimEnd().length }
  );
}

/** YAML folds lines and escapes quotes, so the search skips these characters on both sides. */
const ignoredChars = /[\s'"\\]/g;
const leadingWordOrSymbol = /^(?:[\p{L}\p{N}_]+|.)/u;

function findWord(text: string, from: number, { text: sql, position }: FailedStatement): Span | null {
  if (position === null) return null;
  const compactSql = sql.replace(ignoredChars, '');
  const statementStart = text.slice(from).replace(ignoredChars, '').indexOf(compactSql);
  if (statementStart < 0) return null;
  const charsBeforeError = sql.slice(0, textOffset(sql, position)).replace(ignoredChars, '').length;
  let charsToSkip = statementStart + Math.min(charsBeforeError, compactSql.length - 1);
  for (let start = from; start < text.length; start++) {
    const isIgnored = text.charAt(start).search(ignoredChars) === 0;
    if (isIgnored) continue;
    if (charsToSkip > 0) {
      charsToSkip--;
      continue;
    }
    const word = leadingWordOrSymbol.exec(text.slice(start))?.[0] ?? '';
    return { start, end: start + word.length };
  }
  return null;
}
