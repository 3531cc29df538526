import type { HostResult, StatementDescription } from '../../../common/model/external-handler.ts';
import { ERROR_FIELDS, type ErrorFields, type SqlNotice, type SqlResult } from '../../../common/model/sql.ts';
import type { TypedResult } from '../server-ids.ts';

/** `result` must come from a driver session. */
export function toStatementShape({ parameterTypes = [], typedColumns = null }: SqlResult): StatementDescription {
  return { parameterTypes, columns: typedColumns };
}

/** `result` must come from a driver session. */
export function toHostResult({ tag, rows, rawRows, typedColumns = null, reportedSettings }: SqlResult): HostResult {
  return { tag, rows: rawRows ?? rows, columns: typedColumns, ...(reportedSettings && { reportedSettings }) };
}

/** Ids are not renumbered, because a driver compares the OIDs in `pg_type` with those of the columns. */
export function driverResult({ types, ...result }: TypedResult): SqlResult {
  // `SELECT FROM inbox` returns rows without columns.
  const returnsRows = types.length > 0 || result.tag.startsWith('SELECT');
  const columns = result.columns.map((name, index) => ({ name, type: types[index] ?? 0 }));
  return { ...result, typedColumns: returnsRows ? columns : null };
}

/** Builds the result of a `describe` call. Its tag only indicates whether the statement returns rows. */
export function describedResult(
  parameterTypes: readonly number[],
  columns: readonly string[] | null,
  types: readonly number[],
): TypedResult {
  return { tag: columns ? 'SELECT 0' : '', columns: columns ?? [], types, rows: [], parameterTypes };
}

/** Call for each ParameterStatus, which follows the last result of a reply. */
export function recordReportedSetting(results: TypedResult[], name: string, value: string): void {
  const last = results.pop();
  if (last) results.push({ ...last, reportedSettings: { ...last.reportedSettings, [name]: value } });
}

/** A loop in a function could otherwise fill the memory. */
const maxNotices = 1000;

/** Call for each NoticeResponse. The level LOG is left out, because only the engine has asked for it. */
export function recordNotice(
  notices: SqlNotice[],
  { severity = '', code = '', message = '', detail, hint }: { readonly [Field in keyof SqlNotice]: string | undefined },
): void {
  if (severity !== 'LOG' && notices.length < maxNotices) notices.push({ severity, code, message, detail, hint });
}

/** Copies the fields that are set. */
export function copyErrorFields(error: ErrorFields, normalize = (text: string) => text): ErrorFields {
  const fields: Record<string, string> = {};
  for (const name of ERROR_FIELDS) if (error[name]) fields[name] = normalize(error[name]);
  return fields;
}
