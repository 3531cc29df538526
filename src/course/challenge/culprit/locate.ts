import { assertDefined } from '../../../common/base/assert.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';
import type { Culprit } from '../../messages/challenge-culprit.ts';
import { lineAt } from '../code-errors.ts';
import type { Line } from '../mutants/lines.ts';
import type { Edit } from './edits.ts';
import { joinDifferences, listDifferences, locateWords, splitWords } from './words.ts';

type Place = Omit<Culprit, 'part' | 'correctedLine'>;

/** Finds what an edit touches in the student's text, of which `lines` are the instructions. */
export function locateEdit(edit: Edit, lines: readonly Line[], text: string): Place {
  const toPlace = (kind: Culprit['edit'], { start, end }: Span): Place => ({
    edit: kind,
    line: lineAt(text, start),
    lastLine: lineAt(text, end),
    clause: null,
  });
  const above = lines[edit.at - 1]?.span;
  if (edit.kind === 'add' && above) return toPlace('add-after', { start: above.end, end: above.end });
  const { span } = assertDefined(lines[edit.at], 'line');
  if (edit.kind === 'add') return toPlace('add-before', { start: span.start, end: span.start });
  if (edit.kind === 'move' || edit.kind === 'remove') return toPlace(edit.kind, span);
  const words = splitWords(text.slice(span.start, span.end));
  const { own } = joinDifferences(listDifferences(words, splitWords(edit.text)));
  const changed = locateWords(words, own);
  const start = span.start + changed.start;
  const end = span.start + changed.end;
  const place = toPlace('change', { start, end });
  const isClause = own.start > 0 && start < end && place.line === place.lastLine;
  if (!isClause) return place;
  return { ...place, clause: { column: start - text.lastIndexOf('\n', start), word: text.slice(start, end) } };
}
