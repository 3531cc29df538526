import { blankOut } from '../sql/blank-out.ts';
import { type Span, tokenize } from '../sql/lexer.ts';

interface SectionMarkers {
  readonly up?: RegExp;
  readonly down: RegExp;
  /**
   * Set if the `down` marker could be an ordinary comment. It then counts only if the file also has the `up` marker.
   */
  readonly needsUp?: true;
}

/** The marker comments that migration tools use to start the up and down sections of a file. */
const tools: readonly SectionMarkers[] = [
  // goose, sql-migrate and dbmate
  { up: /^--\s*(?:\+(?:goose|migrate)\s+|migrate:)up\b/i, down: /^--\s*(?:\+(?:goose|migrate)\s+|migrate:)down\b/i },
  // tern
  { down: /^---- create above \/ drop below ----/ },
  // MyBatis Migrations
  { down: /^--\s*\/\/\s*@undo\b/i },
  // Play evolutions
  { up: /^--[\s-]*!ups\b/i, down: /^--[\s-]*!downs\b/i },
  // node-pg-migrate, and the plain "up" and "down" markers of smaller tools
  { up: /^--[\s-]*up(?:\s+migration|[\s-]*$)/i, down: /^--[\s-]*down(?:\s+migration|[\s-]*$)/i, needsUp: true },
  { down: /^--[\s-]*down\s+migration[\s-]*$/i },
];

/** Blanks out a migration's down sections, preserving line numbers. */
export function withoutDownSections(sql: string): string {
  return blankOut(sql, findDownSections(sql));
}

/** Each section starts with its marker. */
export function findDownSections(sql: string): Span[] {
  const comments = tokenize(sql).filter(({ kind }) => kind === 'comment');
  const matchingTools = tools.filter(({ up, down, needsUp }) =>
    comments.some(({ text }) => up?.test(text) || (!needsUp && down.test(text))),
  );
  // A file is written for one tool, so other tools' markers are treated as ordinary comments.
  const [tool] = matchingTools;
  if (!tool) return [];
  const markers = comments.filter(({ text }) => tool.down.test(text) || tool.up?.test(text));
  return markers.flatMap(({ text, start }, index): Span[] =>
    tool.down.test(text) ? [{ start, end: markers[index + 1]?.start ?? sql.length }] : [],
  );
}
