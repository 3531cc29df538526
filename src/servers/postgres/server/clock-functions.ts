import { isoInstant, scenarioStart } from '../../../common/base/time.ts';

/** The keywords that read the clock, with their types. */
export const clockKeywords: ReadonlyMap<string, string> = new Map([
  ['current_timestamp', 'timestamptz'],
  ['localtimestamp', 'timestamp'],
  ['current_time', 'timetz'],
  ['localtime', 'time'],
  ['current_date', 'date'],
]);

/** The built-in functions that {@link clockFunctionsSql} replaces. */
export const clockFunctions: ReadonlySet<string> = new Set([
  'now',
  'transaction_timestamp',
  'statement_timestamp',
  'clock_timestamp',
  'timeofday',
  'age',
]);

/** Transaction-local settings that hold the virtual time if it advanced after BEGIN. */
export const statementClock = 'inbox_sim.statement_start';
export const chainClock = 'inbox_sim.chain_start';

/**
 * Creates functions in `schema` that read the virtual clock, and that SQL finds instead of the built-in ones. Each
 * clock keyword gets a function with the same name, which preserves result column names. The clock is stored in a
 * setting, so reading it needs no table access.
 */
export function clockFunctionsSql(schema: string): string {
  const create = (signature: string, type: string, value: string, volatility = 'STABLE') =>
    `CREATE FUNCTION ${schema}.${signature} RETURNS ${type} LANGUAGE sql ${volatility} PARALLEL SAFE RETURN ${value};`;
  const readSetting = (setting: string) => `nullif(current_setting('${setting}', true), '')::timestamptz`;
  const now = `${schema}.now()`;
  const statementStart = `${schema}.statement_timestamp()`;
  const clockWords = { now, today: `${now}::date`, tomorrow: `${now}::date + 1`, yesterday: `${now}::date - 1` };
  let replaceClockWords = 'lower($1)';
  for (const [word, value] of Object.entries(clockWords)) {
    replaceClockWords = `replace(${replaceClockWords}, '${word}', (${value})::text)`;
  }
  return [
    create(
      'now()',
      'timestamptz',
      `coalesce(${readSetting(chainClock)}, ${readSetting('inbox_sim.now')}, '${isoInstant(scenarioStart)}')`,
    ),
    create('transaction_timestamp()', 'timestamptz', now),
    create('statement_timestamp()', 'timestamptz', `coalesce(${readSetting(statementClock)}, ${now})`),
    create('clock_timestamp()', 'timestamptz', statementStart, 'VOLATILE'),
    create('timeofday()', 'text', `to_char(${statementStart}, 'Dy Mon DD HH24:MI:SS.US YYYY TZ')`, 'VOLATILE'),
    ...['timestamptz', 'timestamp'].map((type) =>
      create(`age(${type})`, 'interval', `pg_catalog.age(${now}::date::${type}, $1)`),
    ),
    create('age(xid)', 'integer', 'pg_catalog.age($1)'),
    ...[...clockKeywords].flatMap(([word, type]) => [
      create(`"${word}"()`, type, `${now}::${type}`),
      ...(type === 'date'
        ? []
        : [create(`"${word}"(int)`, type, `pg_catalog."${type}"(${now}::${type}, least($1, 6))`)]),
    ]),
    create('with_clock(text)', 'text', replaceClockWords),
  ].join('\n');
}
