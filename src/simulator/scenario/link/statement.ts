import type { Span } from '../../../common/model/diagnostic.ts';
import type { SqlOperation } from '../../../common/model/names.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { parseTemplate, type ValueTemplate } from '../../../common/yaml/template.ts';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';
import { describeDefinition, describeStatement } from '../../../servers/postgres/sql/statement.ts';
import { findIdCasts, idColumnsIn } from '../../../servers/postgres/sql/transaction-ids.ts';
import type { UnsupportedSql } from '../../../servers/postgres/sql/unsupported.ts';

/** A statement whose expressions have become parameters. */
export interface Statement {
  /** The SQL as the author wrote it. */
  readonly source: string;
  /** The SQL with `$1`, `$2`, ... in place of the expressions. */
  readonly text: string;
  readonly parameters: readonly ValueTemplate[];
}

/**
 * Reports unsupported SQL in a schema and returns its table names, or null if only running it would reveal them.
 * `locate` gives the file and the line of an offset; null for inline SQL.
 */
export function linkSchemaTables(
  definition: Located<string>,
  locate: (offset: number) => string | null,
  reader: Reader,
): readonly string[] | null {
  const { unsupported, unrepeatable } = describeDefinition(definition.value);
  if (unsupported) reportUnsupported(definition, unsupported, 'definition', reader, locate(unsupported.start));
  for (const span of unrepeatable) reportUnrepeatable(definition, span, reader);
  for (const column of idColumnsIn(tokenize(definition.value))) reader.idColumns.add(column);
  const { tables, complete } = findDefinedTables(definition.value);
  // The data after a rejected COPY is not SQL, and hides the statements that follow.
  return complete && !unsupported ? tables.map(({ name }) => name) : null;
}

/**
 * Checks that `source` is exactly one supported statement, and turns its expressions into parameters. `repeatable`
 * lists functions that are normally nondeterministic, but are deterministic in this scenario.
 */
export function linkStatement(
  source: Located<string>,
  params: readonly ValueTemplate[],
  reader: Reader,
  place: 'step' | 'invariant' = 'step',
  repeatable: readonly string[] = [],
): { readonly statement: Statement; readonly operation: SqlOperation } | undefined {
  const boundStatement = bindExpressions(source, params, reader);
  const { kind, second, unsupported, unrepeatable } = describeStatement(source.value, place);
  if (kind === 'empty') return reader.wrongValue(source.span, 'sql-statement');
  if (unsupported) return reportUnsupported(source, unsupported, 'step', reader);
  if (second) return reader.report('several-statements', reader.spanWithin(source, second), {});
  reader.sqlTexts.push(source);
  for (const span of unrepeatable) {
    if (!repeatable.includes(source.value.slice(span.start, span.end).toLowerCase())) {
      reportUnrepeatable(source, span, reader);
    }
  }
  for (const span of findIdCasts(tokenize(source.value), reader.idColumns)) {
    reader.report('plain-transaction-id', reader.spanWithin(source, span), {
      column: source.value.slice(span.start, span.end),
    });
  }
  if (!boundStatement || !checkParameters(source, params, place, reader)) return undefined;
  return {
    statement: boundStatement,
    operation: kind === 'begin' || kind === 'commit' || kind === 'rollback' ? kind : 'sql',
  };
}

/** Reports each `$n` that is not in `params`. It could otherwise silently get the value of a `${...}` expression. */
function checkParameters(
  source: Located<string>,
  params: readonly ValueTemplate[],
  place: 'step' | 'invariant',
  reader: Reader,
): boolean {
  const given = place === 'step' ? params.length : null;
  const tokens = tokenize(source.value).filter(({ kind }) => kind !== 'comment');
  // The parameters of a prepared statement get their values from EXECUTE.
  if (isWord(tokens[0], 'prepare') && !tokens.some(({ kind }) => kind === 'expression')) return true;
  const hasValue = (parameter: string) => {
    const number = Number(parameter.slice('$'.length));
    return number >= 1 && number <= params.length;
  };
  const missing = tokens.filter(({ kind, text }) => kind === 'parameter' && !hasValue(text));
  for (const token of missing) {
    reader.report('missing-parameter', reader.spanWithin(source, token), { parameter: token.text, given });
  }
  return missing.length === 0;
}

const quotedKinds = ['string', 'dollar-string', 'identifier'];
const expressionPattern = /\$\{[^}]*\}/;

/** Replaces each `${...}` with the next parameter. Reports one inside quotes, which would stay literal text. */
function bindExpressions(
  source: Located<string>,
  params: readonly ValueTemplate[],
  reader: Reader,
): Statement | undefined {
  const parameters: ValueTemplate[] = [...params];
  let text = '';
  let copiedUpTo = 0;
  let isValid = true;
  for (const { kind, start, end, text: tokenText } of tokenize(source.value)) {
    if (kind === 'expression') {
      const parsed = parseTemplate(tokenText);
      if (parsed.kind === 'template') parameters.push(parsed.template);
      else {
        reader.report('wrong-expression', reader.spanWithin(source, { start, end }), {
          found: tokenText,
          why: 'syntax',
        });
        isValid = false;
      }
      text += `${source.value.slice(copiedUpTo, start)}$${parameters.length}`;
      copiedUpTo = end;
    } else if (kind === 'other' && source.value.startsWith('${', start)) {
      // An unclosed `${` would reach PostgreSQL unchanged.
      const found = source.value.slice(start).split(/\s/, 1)[0] ?? '';
      reader.report('wrong-expression', reader.spanWithin(source, { start, end: start + found.length }), {
        found,
        why: 'syntax',
      });
      isValid = false;
    } else if (quotedKinds.includes(kind) && expressionPattern.test(tokenText)) {
      reader.report('quoted-expression', reader.spanWithin(source, { start, end }), { found: tokenText });
      isValid = false;
    }
  }
  text += source.value.slice(copiedUpTo);
  return isValid ? { source: source.value, text, parameters } : undefined;
}

function reportUnsupported(
  source: Located<string>,
  unsupported: UnsupportedSql,
  place: 'step' | 'definition',
  reader: Reader,
  file: string | null = null,
): undefined {
  const { code, words } = unsupported;
  const span = file === null ? reader.spanWithin(source, unsupported) : source.span;
  return reader.report('refused-statement', span, { why: code, words, place, ...(file === null ? {} : { file }) });
}

function reportUnrepeatable(source: Located<string>, span: Span, reader: Reader): void {
  if (reader.isAtLimit('wall-clock')) return;
  reader.report('wall-clock', reader.spanWithin(source, span), { word: source.value.slice(span.start, span.end) });
}
