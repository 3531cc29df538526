import type { SqlOperation } from '../../model/names.js';
import { SERVER_ONLY } from '../../model/refusal.js';
import { withoutPublic } from '../../postgres/sql/adapted-sql.js';
import { tablesOf } from '../../postgres/sql/defined-tables.js';
import { tokensOf } from '../../postgres/sql/lexer.js';
import type { Refusal } from '../../postgres/sql/refusal.js';
import { describeDefinition, describeStatement } from '../../postgres/sql/statement.js';
import { findIdCasts, idColumnsIn } from '../../postgres/sql/transaction-ids.js';
import { parseTemplate, type ValueTemplate } from '../template.js';
import type { Located, Reader } from '../yaml/reader.js';

/** A statement whose expressions have become parameters. */
export interface Statement {
  /** As the author wrote it. */
  readonly source: string;
  /** With `$1`, `$2`, ... where expressions stood. */
  readonly text: string;
  readonly parameters: readonly ValueTemplate[];
}

/**
 * The tables that a schema definition creates; null where only PostgreSQL can tell. Reports what it may not hold. `file` is
 * the one beside the scenario that it comes from.
 */
export function schemaTables(
  definition: Located<string>,
  file: string | null,
  reader: Reader,
): readonly string[] | null {
  const { refusal, unrepeatable } = describeDefinition(definition.value);
  if (refusal) {
    const line = definition.value.slice(0, refusal.start).split('\n').length;
    reportRefusal(definition, refusal, 'definition', reader, file === null ? null : `${file}:${line}`);
  }
  for (const span of unrepeatable) reportUnrepeatable(definition, span, reader);
  for (const column of idColumnsIn(tokensOf(definition.value))) reader.idColumns.add(column);
  const { tables, complete } = tablesOf(definition.value);
  return complete ? tables.map(({ name }) => name) : null;
}

/**
 * A statement of an actor or of an invariant: exactly one, nothing that is refused, its expressions made parameters.
 * `repeatable` are functions that answer the same in every run of this scenario, which elsewhere they do not.
 */
export function linkStatement(
  source: Located<string>,
  params: readonly ValueTemplate[],
  reader: Reader,
  place: 'step' | 'invariant' = 'step',
  repeatable: readonly string[] = [],
): { readonly statement: Statement; readonly operation: SqlOperation } | undefined {
  const bound = bindExpressions(source, params, reader);
  const { kind, second, refusal, unrepeatable } = describeStatement(source.value);
  if (kind === 'empty') return reader.wrongValue(source.span, 'sql-statement');
  if (refusal && !(place === 'step' && SERVER_ONLY.includes(refusal.code))) {
    return reportRefusal(source, refusal, 'step', reader);
  }
  if (refusal)
    reader.report('server-only', reader.within(source, refusal), { why: refusal.code, words: refusal.words });
  if (second) return reader.report('several-statements', reader.within(source, second), {});
  for (const span of unrepeatable) {
    if (!repeatable.includes(source.value.slice(span.start, span.end).toLowerCase())) {
      reportUnrepeatable(source, span, reader);
    }
  }
  for (const span of findIdCasts(tokensOf(source.value), reader.idColumns)) {
    reader.report('plain-transaction-id', reader.within(source, span), {
      column: source.value.slice(span.start, span.end),
    });
  }
  if (!bound || !parametersAreGiven(source, params, place, reader)) return undefined;
  return { statement: bound, operation: kind === 'begin' || kind === 'commit' || kind === 'rollback' ? kind : 'sql' };
}

/** A statement as the database takes it, which has no schema "public" that its author may name. */
export function asSent(statement: Statement, isPublic = false): Statement {
  return isPublic ? { ...statement, text: withoutPublic(statement.text) } : statement;
}

/** Expressions become parameters behind the given ones, so that a number too high would silently mean one of them. */
function parametersAreGiven(
  source: Located<string>,
  { length }: readonly ValueTemplate[],
  place: 'step' | 'invariant',
  reader: Reader,
): boolean {
  const given = place === 'step' ? length : null;
  const missing = tokensOf(source.value).filter(
    ({ kind, text }) => kind === 'parameter' && !(Number(text.slice(1)) >= 1 && Number(text.slice(1)) <= length),
  );
  for (const token of missing) {
    reader.report('missing-parameter', reader.within(source, token), { parameter: token.text, given });
  }
  return missing.length === 0;
}

/** `${...}` outside quotes becomes the next parameter; inside quotes it would be text, which nobody means. */
function bindExpressions(
  source: Located<string>,
  params: readonly ValueTemplate[],
  reader: Reader,
): Statement | undefined {
  const parameters: ValueTemplate[] = [...params];
  let text = '';
  let copied = 0;
  let right = true;
  for (const { kind, start, end, text: piece } of tokensOf(source.value)) {
    if (kind === 'expression') {
      const parsed = parseTemplate(piece);
      if (parsed.kind === 'template') parameters.push(parsed.template);
      else
        right =
          reader.report('wrong-expression', reader.within(source, { start, end }), { found: piece, why: 'syntax' }) ??
          false;
      text += `${source.value.slice(copied, start)}$${parameters.length}`;
      copied = end;
    } else if (kind === 'other' && source.value.startsWith('${', start)) {
      // No brace closes it, so that PostgreSQL would be given these signs.
      const found = source.value.slice(start).split(/\s/, 1)[0] ?? '';
      right =
        reader.report('wrong-expression', reader.within(source, { start, end: start + found.length }), {
          found,
          why: 'syntax',
        }) ?? false;
    } else if ((kind === 'string' || kind === 'dollar-string' || kind === 'identifier') && /\$\{[^}]*\}/.test(piece)) {
      right = reader.report('quoted-expression', reader.within(source, { start, end }), { found: piece }) ?? false;
    }
  }
  text += source.value.slice(copied);
  return right ? { source: source.value, text, parameters } : undefined;
}

function reportRefusal(
  source: Located<string>,
  refusal: Refusal,
  place: 'step' | 'definition',
  reader: Reader,
  file: string | null = null,
): undefined {
  const { code, words } = refusal;
  const span = file === null ? reader.within(source, refusal) : source.span;
  return reader.report('refused-statement', span, { why: code, words, place, ...(file === null ? {} : { file }) });
}

function reportUnrepeatable(source: Located<string>, span: Located<string>['span'], reader: Reader): void {
  if (reader.isFull('wall-clock')) return;
  reader.report('wall-clock', reader.within(source, span), { word: source.value.slice(span.start, span.end) });
}
