// A thousand requests take seconds, mostly in round trips. If the statements of a request differ only in its number, one
// DO block can run them all. That is exact enough to measure a batch, and no verdict rests on it.

import type { SentSql } from '../../../common/model/sql.ts';
import { literal } from '../../../servers/postgres/sql/quote.ts';
import { replaceTokens } from '../../../servers/postgres/sql/replace-tokens.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';

/** Extends the numbered requests in `trace` to `count`. Returns null if their statements follow no such pattern. */
export function buildBulkStatement(trace: readonly TraceEvent[], endpoint: string, count: number): string | null {
  const operations = eventsOf(trace, 'operation').filter(({ actor }) => actor === endpoint);
  if (operations.some(({ name, error }) => error || name === 'rollback')) return null;
  const requests = [...new Set(operations.map(({ unit }) => unit))].map((unit) =>
    operations.flatMap((operation) =>
      operation.unit === unit && operation.name === 'sql' ? (operation.sql ?? []) : [],
    ),
  );
  const predictRequest = (number: number) =>
    (requests.at(-1) ?? []).map(({ text, values }, statementIndex) => ({
      text,
      values: values.map((value, index) => {
        const isConstant = value === null || value === requests[0]?.[statementIndex]?.values[index];
        return isConstant ? value : value.replaceAll(String(requests.length), String(number));
      }),
    }));
  const isPredictable = requests.every(
    (sent, index) => String(sent.map(bindValues)) === String(predictRequest(index + 1).map(bindValues)),
  );
  if (!isPredictable) return null;
  const statements = Array.from({ length: count }, (_, index) => predictRequest(index + 1).map(bindValues)).flat();
  const body = `DECLARE statement text; BEGIN
    FOR statement IN SELECT json_array_elements_text(${literal(JSON.stringify(statements))}) LOOP EXECUTE statement; END LOOP;
  END`;
  return `DO ${literal(body)}`;
}

function bindValues({ text, values }: SentSql): string {
  return replaceTokens(text, ({ kind, text: name }) => {
    if (kind !== 'parameter') return undefined;
    const value = values[Number(name.slice(1)) - 1] ?? null;
    return value === null ? 'NULL' : literal(value);
  });
}
