import { blankOut } from '../sql/blank-out.js';
import { type Span, tokensOf } from '../sql/lexer.js';

interface Markers {
  readonly up?: RegExp;
  readonly down: RegExp;
  /** The `down` marker could be an ordinary remark, so it counts only in a file that has the `up` marker too. */
  readonly needsUp?: true;
}

/** The comments with which migration tools begin the two parts of a file. */
const tools: readonly Markers[] = [
  // goose, sql-migrate and dbmate
  { up: /^--\s*(?:\+(?:goose|migrate)\s+|migrate:)up\b/i, down: /^--\s*(?:\+(?:goose|migrate)\s+|migrate:)down\b/i },
  // tern
  { down: /^---- create above \/ drop below ----/ },
  // MyBatis Migrations
  { down: /^--\s*\/\/\s*@undo\b/i },
  // Play evolutions
  { up: /^--[\s-]*!ups\b/i, down: /^--[\s-]*!downs\b/i },
  // node-pg-migrate, and the plain words of smaller tools
  { up: /^--[\s-]*up(?:\s+migration|[\s-]*$)/i, down: /^--[\s-]*down(?:\s+migration|[\s-]*$)/i, needsUp: true },
  { down: /^--[\s-]*down\s+migration[\s-]*$/i },
];

/** Blanks the parts of a migration that undo it. Line numbers stay the same. */
export function withoutDownSections(sql: string): string {
  const comments = tokensOf(sql).filter(({ kind }) => kind === 'comment');
  const used = tools.filter(({ up, down, needsUp }) =>
    comments.some(({ text }) => up?.test(text) || (!needsUp && down.test(text))),
  );
  // A file belongs to one tool. The markers of the others are remarks in it.
  const [tool] = used;
  if (!tool) return sql;
  const markers = comments.filter(({ text }) => tool.down.test(text) || tool.up?.test(text));
  const sections = markers.flatMap(({ text, start }, index): Span[] =>
    tool.down.test(text) ? [{ start, end: markers[index + 1]?.start ?? sql.length }] : [],
  );
  return blankOut(sql, sections);
}
