// What the rules of the diagnosis read, and what they return.

import type { LocalText } from '../../../../common/model/text.ts';
import { type DefinedTables, findDefinedTables } from '../../../../servers/postgres/sql/defined-tables.ts';
import { type Span, type Token, tokenize } from '../../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../../servers/postgres/sql/split.ts';
import { type InsertedRow, readInsertedRow } from '../../../../servers/postgres/sql/writes.ts';
import { matchCommand } from '../code.ts';
import type { CodeRole, Command } from '../commands.ts';
import { splitInstructions } from '../split.ts';

export interface CodeContext {
  readonly role: CodeRole | 'schema';
  /** The fields of the records or requests, as far as they are known. */
  readonly fields: readonly string[];
  /** The words that those fields hold, such as the types of the events. */
  readonly words?: readonly string[];
  readonly topics: readonly string[];
  /** The SQL that defines the database; null if it is unknown. */
  readonly schema: string | null;
}

export interface Finding {
  readonly at: Span;
  readonly cause: LocalText;
  /** Replaces `at`, or `replaces` if that is given. */
  readonly fix?: string | undefined;
  readonly replaces?: Span;
  /** Whether the code is only suspicious, so that it does not explain a syntax error. */
  readonly mayRun?: boolean;
}

export type Rule = (source: Source) => Iterable<Finding>;

/** A statement or a command. All offsets refer to the whole text. */
export interface Statement extends Span {
  readonly tokens: readonly Token[];
  readonly command: Command | undefined;
}

export interface Schema extends DefinedTables {
  /** Every word of the definition, so also the names of its views, functions and types. */
  readonly words: ReadonlySet<string>;
}

export function readSchema(sql: string | null): Schema {
  if (sql === null) return { tables: [], complete: false, words: new Set() };
  return { ...findDefinedTables(sql), words: new Set(tokenize(sql).map(({ value }) => value)) };
}

export class Source {
  readonly text: string;
  readonly context: CodeContext;
  readonly schema: Schema;
  /** Without comments. */
  readonly tokens: readonly Token[];
  /** The text with spaces for its comments, and underscores inside its quotes. */
  readonly masked: string;
  readonly statements: readonly Statement[];
  /** The names that `:name` can have. */
  readonly parameters: readonly string[];

  constructor(text: string, context: CodeContext, schema: Schema) {
    this.text = text;
    this.context = context;
    this.schema = schema;
    const tokens = tokenize(text);
    this.tokens = tokens.filter(({ kind }) => kind !== 'comment');
    this.masked = tokens
      .map((token, index) => text.slice(tokens[index - 1]?.end ?? 0, token.start) + mask(token))
      .join('');
    this.statements = context.role === 'schema' ? splitAtSemicolons(this.tokens) : splitCode(text, this.tokens);
    const returned = this.statements.flatMap((statement) => listReturnedNames(statement, schema));
    const builtIn = context.role === 'handler' ? ['value', 'key', 'partition', 'offset'] : [];
    this.parameters = [...new Set([...context.fields.map((field) => field.toLowerCase()), ...returned, ...builtIn])];
  }

  slice({ start, end }: Span): string {
    return this.text.slice(start, end);
  }

  lineStart(offset: number): number {
    return this.text.slice(0, offset).lastIndexOf('\n') + 1;
  }

  beginsLine({ start }: Span): boolean {
    return this.masked.slice(this.lineStart(start), start).trim() === '';
  }

  /** From `start` to the end of the line's code, without its comment. */
  restOfLine(start: number): Span {
    const [rest = ''] = this.masked.slice(start).split('\n', 1);
    return { start, end: start + rest.trimEnd().length };
  }

  statementAt(offset: number): Statement | undefined {
    return this.statements.findLast(({ start }) => start <= offset);
  }

  columnsOf(table: string | undefined): readonly string[] | null {
    const columns = this.schema.complete ? this.schema.tables.find(({ name }) => name === table)?.columns : null;
    return columns?.map(({ name }) => name) ?? null;
  }

  /** Without a column list, the columns are those of the table. */
  readInsert(statement: Statement | undefined): (InsertedRow & { readonly hasColumnList: boolean }) | null {
    const row = readInsertedRow(statement?.tokens ?? []);
    return row && { ...row, columns: row.columns ?? this.columnsOf(row.table), hasColumnList: row.columns !== null };
  }
}

export function spanOf(tokens: readonly Span[]): Span {
  return { start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 };
}

export function spanOfMatch(match: RegExpExecArray, offset = 0): Span {
  return { start: offset + match.index, end: offset + match.index + match[0].length };
}

function mask({ kind, text }: Token): string {
  if (kind === 'comment') return text.replace(/[^\n]/g, ' ');
  if (text.length < 2 || !(kind === 'string' || kind === 'dollar-string' || text.startsWith('"'))) return text;
  const quote = kind === 'identifier' ? '"' : "'";
  return quote + '_'.repeat(text.length - 2) + quote;
}

function splitCode(text: string, allTokens: readonly Token[]): Statement[] {
  const remaining = allTokens.filter((token) => token.text !== ';');
  return splitInstructions(text).map((instruction) => {
    const tokens = remaining.splice(0, instruction.tokens.length);
    return { ...spanOf(tokens), tokens, command: matchCommand(instruction).command };
  });
}

function splitAtSemicolons(allTokens: readonly Token[]): Statement[] {
  const groups: Token[][] = [[]];
  for (const token of allTokens) {
    if (token.text === ';') groups.push([]);
    else groups.at(-1)?.push(token);
  }
  return groups.filter(({ length }) => length > 0).map((tokens) => ({ ...spanOf(tokens), tokens, command: undefined }));
}

/** Errs on the side of too many: every word of a SELECT or RETURNING list counts. */
function listReturnedNames({ tokens }: Statement, { tables }: Schema): string[] {
  const names: string[] = [];
  const isListAtDepth = [false];
  for (const [index, token] of tokens.entries()) {
    const previous = tokens[index - 1];
    if (isOperator(token, '(')) isListAtDepth.unshift(false);
    else if (isOperator(token, ')')) isListAtDepth.shift();
    else if (isWord(token, 'select', 'returning')) isListAtDepth[0] = true;
    else if (isWord(token, 'from', 'where') && !isWord(previous, 'distinct')) isListAtDepth[0] = false;
    else if (!isListAtDepth[0] || isOperator(previous, ':') || isWord(token, 'as')) continue;
    else if (token.kind === 'word' || token.kind === 'identifier') names.push(token.value);
    else if (isOperator(token, '*'))
      names.push(...tables.flatMap(({ columns }) => columns ?? []).map(({ name }) => name));
  }
  return names;
}
