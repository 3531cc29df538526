// What the reader must know about a migration tool.

import { compareStrings } from '../../../common/base/compare.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { tokenize } from '../sql/lexer.ts';

/** All paths are relative to the folder. */
export interface Folder {
  /** The files, including those in subfolders, in natural order. */
  readonly paths: readonly string[];
  /** Returns the empty string if the file cannot be read. */
  text(path: string): string;
}

export interface Tool {
  readonly name: string;
  recognizes(folder: Folder): boolean;
  /**
   * Returns the files that build a new database, in the order in which they run.
   * @throws InvalidMigration
   */
  select(folder: Folder): readonly string[];
  /** Whether the file is clearly not meant to run, so that skipping it needs no warning. */
  omits?(path: string): boolean;
  /**
   * Returns the SQL that the tool runs, in the form that `joinParts` describes.
   * @throws InvalidMigration
   */
  read(text: string, path: string, folder: Folder): string;
}

/** The tool rejects the file, or the file needs something that inbox-sim does not support. */
export class InvalidMigration extends Error {
  readonly why: LocalText;
  /** The default path is the file that is being read. */
  readonly place: { readonly path?: string; readonly line?: number };

  constructor(why: LocalText, place: { readonly path?: string; readonly line?: number } = {}) {
    super(why.en);
    this.why = why;
    this.place = place;
  }
}

export const isSql = (path: string): boolean => /\.sql$/i.test(path);

/** Unambiguous down migration names, as used by golang-migrate, Prisma, Diesel, yoyo and Postgrator. */
export const downName = /(?:^|[./])down\.sql$|\.rollback\.sql$|(?:^|\/)\d+\.undo\.[^/]*$/i;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The `.sql` files that are not in a subfolder. */
export const listOwnSql = ({ paths }: Folder): string[] => paths.filter((path) => isSql(path) && !path.includes('/'));

/** Whether a `--` comment matches. The pattern must have the flag `m`. */
export function hasComment(sql: string, pattern: RegExp): boolean {
  // Most files need no tokenizing.
  if (!pattern.test(sql.replace(/^[ \t]+/gm, ''))) return false;
  return tokenize(sql).some(({ kind, text }) => kind === 'comment' && text.startsWith('--') && pattern.test(text));
}

/** The files whose text may identify a tool. A page embeds every file that is read, so down migrations stay unread. */
export const listOwnUpSql = (folder: Folder): string[] => listOwnSql(folder).filter((path) => !downName.test(path));

export function anyOwnFileHas(folder: Folder, comment: RegExp): boolean {
  return listOwnUpSql(folder).some((path) => hasComment(folder.text(path), comment));
}

export interface Line {
  readonly text: string;
  /** Counts from 1. */
  readonly number: number;
  readonly start: number;
  /** The offset of the line break. */
  readonly end: number;
}

export function listLines(text: string): Line[] {
  let next = 0;
  return text.split('\n').map((line, index) => {
    const start = next;
    next += line.length + 1;
    return { text: line.trimEnd(), number: index + 1, start, end: next - 1 };
  });
}

/** Makes 2 sort before 10, and 002 equal to 2. */
export function padNumbers(text: string): string {
  return text.replace(/\d+/g, (digits) => digits.padStart(30, '0'));
}

export function sortBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  const keyed = items.map((item) => ({ item, key: keyOf(item) }));
  return keyed.sort((one, other) => compareStrings(one.key, other.key)).map(({ item }) => item);
}
