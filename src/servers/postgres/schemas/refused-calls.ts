// A definition may mention a function that scenarios cannot use, such as pg_sleep. Such a call goes to a stub with the
// same signature, which stops the run.

import type { SqlFailure } from '../../../common/model/sql.ts';
import { UNSUPPORTED_SQL_CODES } from '../../../common/model/unsupported-sql.ts';
import type { SqlCommand } from '../sql/commands.ts';
import { findPathSetting } from '../sql/path-setting.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { Edit } from '../sql/rewritten-sql.ts';
import { isOperator } from '../sql/split.ts';
import { codesAllowedIn, refusedCallAt, type UnsupportedSql } from '../sql/unsupported.ts';
import type { SchemaMap } from './schema-map.ts';

/** assert_failure, which `EXCEPTION WHEN OTHERS` does not catch. */
const refusedCallCode = 'P0004';
const refusedCallPattern = /^inbox-sim refuses (\S+) \((\S+)\)$/;

/** Returns the edits, and each unsupported function that needs a stub. */
export function redirectRefusedCalls(
  commands: readonly SqlCommand[],
  schemas: SchemaMap,
): { edits: Edit[]; unsupportedParts: UnsupportedSql[] } {
  const edits: Edit[] = [];
  const unsupportedParts = new Map<string, UnsupportedSql>();
  for (const { kind, tokens, toEdit } of commands) {
    if (kind === 'dynamic' || kind === 'name' || findPathSetting(tokens)?.form === 'string') continue;
    for (const [index, token] of tokens.entries()) {
      const unsupported = refusedCallAt(tokens, index, codesAllowedIn('definition'));
      if (!unsupported) continue;
      const qualifier = isOperator(tokens[index - 1], '.') ? tokens[index - 2] : undefined;
      const span = { start: (qualifier ?? token).start, end: token.end };
      edits.push(toEdit(span, `${identifier(schemas.claimHelperSchema())}.${token.value}`));
      unsupportedParts.set(unsupported.words, unsupported);
    }
  }
  return { edits, unsupportedParts: [...unsupportedParts.values()] };
}

/** Selects a CREATE FUNCTION for each overload. */
export function stubsQuery({ words, code }: UnsupportedSql, schema: string): string {
  const body = `BEGIN RAISE 'inbox-sim refuses ${words} (${code})' USING ERRCODE = '${refusedCallCode}'; END`;
  return `SELECT format('CREATE FUNCTION %I.%I(%s) RETURNS %s LANGUAGE plpgsql AS %L', ${literal(schema)}, proname,
      pg_get_function_arguments(oid), pg_get_function_result(oid), ${literal(body)})
    FROM pg_proc WHERE proname = ${literal(words)} AND pronamespace = 'pg_catalog'::regnamespace`;
}

/** The unsupported call that a stub reported; null for any other failure. */
export function readRefusedCall(failure: SqlFailure): UnsupportedSql | null {
  const [, words, reason] = refusedCallPattern.exec(failure.message) ?? [];
  const code = UNSUPPORTED_SQL_CODES.find((known) => known === reason);
  return failure.code === refusedCallCode && words && code ? { words, code, start: 0, end: 0 } : null;
}
