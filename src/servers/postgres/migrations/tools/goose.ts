// goose and sql-migrate end a statement at a semicolon that ends a line, except between StatementBegin and StatementEnd.

import { tokenize } from '../../sql/lexer.ts';
import { migrationProblems } from '../texts.ts';
import { anyOwnFileHas, InvalidMigration, type Line, listLines, listOwnSql, sortBy, type Tool } from '../tool.ts';
import { joinParts, type Part } from '../transactions.ts';
import { readLeadingNumber, sortByVersion } from '../versions.ts';

interface Dialect {
  readonly name: string;
  /** Starts each directive. */
  readonly prefix: string;
  /** Captures what follows the prefix. */
  readonly directive: RegExp;
  /** Captures the direction of a section. */
  readonly section: RegExp;
  readonly noTransaction: RegExp;
  /** The directives that change nothing else. */
  readonly inert: RegExp;
  /** Whether SQL before the first section is ignored. Otherwise it is an error. */
  readonly allowsPreamble: boolean;
}

const gooseDialect: Dialect = {
  name: 'goose',
  prefix: '-- +goose',
  directive: /^\s*--[\s-]*\+goose\s*(.*)/,
  section: /^(up|down)$/,
  noTransaction: /^no transaction$/,
  inert: /^(?:no transaction|envsub off)$/,
  allowsPreamble: false,
};

const sqlMigrateDialect: Dialect = {
  name: 'sql-migrate',
  prefix: '-- +migrate',
  directive: /^-- \+migrate\s+(.*)/,
  section: /^(up|down)(?:\s+notransaction)?$/,
  noTransaction: /^up\s+notransaction$/,
  inert: /^$/,
  allowsPreamble: true,
};

export const goose: Tool = {
  name: gooseDialect.name,
  recognizes: (folder) => anyOwnFileHas(folder, /^--[\s-]*\+goose\s*up\b/im),
  select: (folder) =>
    sortByVersion(
      goose.name,
      listOwnSql(folder).filter((path) => /^0*[1-9]\d*_/.test(path)),
    ),
  read: (text) => new SectionReader(text, gooseDialect).read(),
};

export const sqlMigrate: Tool = {
  name: sqlMigrateDialect.name,
  recognizes: (folder) => anyOwnFileHas(folder, /^-- \+migrate\s+Up\b/m),
  // A name without a number goes last.
  select: (folder) => sortBy(listOwnSql(folder).sort(), (path) => readLeadingNumber(path) || 'last'),
  read: (text) => new SectionReader(text, sqlMigrateDialect).read(),
};

const endsWithSemicolon = (line: string) =>
  line
    .replace(/(?:^|\s)--.*/, '')
    .trimEnd()
    .endsWith(';');

class SectionReader {
  private readonly text: string;
  private readonly dialect: Dialect;
  /** The queries of the up sections, each with the comments before it. */
  readonly #queries: { start: number; end: number }[] = [];
  #section: string | null = null;
  /** The StatementBegin that has no StatementEnd yet. */
  #block: Line | null = null;
  #queryStart = 0;
  #commitsEach = false;

  constructor(text: string, dialect: Dialect) {
    this.text = text;
    this.dialect = dialect;
  }

  read(): string {
    const { name, prefix, directive, allowsPreamble } = this.dialect;
    for (const line of listLines(this.text)) {
      const command = directive.exec(line.text)?.[1]?.toLowerCase();
      if (command !== undefined) this.#apply(command, line);
      else if (this.#section === null && !allowsPreamble && !/^\s*(?:--|$)/.test(line.text)) break;
      else if (this.#section === 'up' && !this.#block && endsWithSemicolon(line.text)) this.#endQuery(line);
    }
    if (this.#section === null)
      throw new InvalidMigration(migrationProblems.missing(name, `${prefix} Up`), { line: 1 });
    if (this.#block)
      throw new InvalidMigration(migrationProblems.missing(name, `${prefix} StatementEnd`), {
        line: this.#block.number,
      });
    this.#endSection(this.text.length);
    const transaction = this.#commitsEach ? 'new' : 'same';
    return joinParts(
      this.text,
      this.#queries.map((query): Part => ({ ...query, transaction })),
    );
  }

  #apply(command: string, line: Line): void {
    const { name, noTransaction, inert } = this.dialect;
    const place = { line: line.number };
    const section = this.dialect.section.exec(command)?.[1];
    const isMisplaced = this.#block ? section !== undefined : command === 'statementend';
    if (isMisplaced) throw new InvalidMigration(migrationProblems.misplaced(name, line.text.trim()), place);
    if (noTransaction.test(command)) this.#commitsEach = true;
    if (section) {
      this.#endSection(line.start);
      this.#section = section;
      this.#queryStart = line.start;
    } else if (command === 'statementbegin') {
      this.#block = line;
    } else if (command === 'statementend') {
      this.#block = null;
      if (this.#section === 'up') this.#queries.push({ start: this.#queryStart, end: line.end });
      this.#queryStart = line.end;
    } else if (!inert.test(command) && this.#section !== 'down') {
      throw new InvalidMigration(migrationProblems.unsupported(name, line.text.trim()), place);
    }
  }

  #endQuery({ end, number }: Line): void {
    const { name, prefix } = this.dialect;
    if (tokenize(this.text.slice(this.#queryStart, end)).at(-1)?.closed === false)
      throw new InvalidMigration(migrationProblems.splitInQuotes(name, prefix), { line: number });
    this.#queries.push({ start: this.#queryStart, end });
    this.#queryStart = end;
  }

  #endSection(end: number): void {
    if (this.#section !== 'up') return;
    const rest = this.text.slice(this.#queryStart, end);
    const last = tokenize(rest).findLast(({ kind }) => kind !== 'comment');
    if (!last) return;
    const line = this.text.slice(0, this.#queryStart + last.start).split('\n').length;
    throw new InvalidMigration(migrationProblems.noSemicolon(this.dialect.name), { line });
  }
}
