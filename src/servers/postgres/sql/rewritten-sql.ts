import { type SqlFailure, textOffset } from '../../../common/model/sql.ts';
import type { Span } from './lexer.ts';

export interface Edit extends Span {
  readonly text: string;
}

export interface RewrittenSql {
  readonly text: string;
  /** Makes the position of an error refer to the original text. */
  restorePosition(failure: SqlFailure): SqlFailure;
}

/** `edits` must be in order, and must not overlap. */
export function applyEdits(sql: string, edits: readonly Edit[]): RewrittenSql {
  let text = '';
  let copiedUpTo = 0;
  for (const edit of edits) {
    text += sql.slice(copiedUpTo, edit.start) + edit.text;
    copiedUpTo = edit.end;
  }
  text += sql.slice(copiedUpTo);
  return {
    text,
    restorePosition(failure) {
      if (failure.position === null || edits.length === 0) return failure;
      const offset = originalOffset(edits, textOffset(text, failure.position));
      // PostgreSQL counts code points, from 1.
      return { ...failure, position: [...sql.slice(0, offset)].length + 1 };
    },
  };
}

function originalOffset(edits: readonly Edit[], offset: number): number {
  let growth = 0;
  for (const { start, end, text } of edits) {
    if (offset - growth < start) break;
    if (offset - growth < start + text.length) return start;
    growth += text.length - (end - start);
  }
  return offset - growth;
}
