// The SQL of MySQL, SQLite, SQL Server and Oracle, and the operators of programming languages.

import { instead, type Pattern } from './patterns.ts';

const skipDuplicate = (typed: string) => instead(typed, 'INSERT … ON CONFLICT DO NOTHING');
const upsert = (typed: string) => instead(typed, 'INSERT … ON CONFLICT (…) DO UPDATE SET …');
const notInPostgres = (typed: string) => ({
  en: `PostgreSQL has no ${typed}; delete it`,
  ru: `в PostgreSQL нет ${typed}; удалите это`,
});
/** It does not say what to write, because the student may not have meant NULL at all. */
const nullComparison = (typed: string, fix: string) => ({
  en: `${typed} is never true, unlike ${fix}`,
  ru: `${typed} никогда не бывает истинным, в отличие от ${fix}`,
});

const anyOf = (...patterns: RegExp[]) => new RegExp(patterns.map(({ source }) => source).join('|'));

/** The semicolon in `DELETE FROM jobs; WHERE done`. */
const semicolonBeforeClause =
  /;(?=\s*(?:on conflict|where|returning|from|order by|and|do nothing|do update|for update|limit)\b)/;
/** The semicolon in `INSERT INTO inbox (id); VALUES (1)`. */
const semicolonBeforeValues = /;(?<=\binto \w+ ?(?:\([^()]*\))?;)(?=\s*values\b)/;
/** For example, `GETDATE()`. */
const foreignTimeCall = /\b(?:get(?:utc)?date|sysdatetime|curdate|current_timestamp)\(\)/;
/** For example, `SYSDATE`, `DateTime.UtcNow` or `Instant.now()`. */
const foreignTimeValue = /\b(?:sysdate|(?:\w*datetime|instant|date)\.(?:utc)?now)\b(?:\(\))?/;
/** The `&&` in `id = :id && token < 2`, or in `lease IS NULL && NOT done`. */
const andAfterComparison = / ?&&(?<=(?:[^->#][=<>] *[:\w.']+|\bnull) ?&&) ?(?=\(?[:\w.]+ *(?:[=<>!]|is\b)|not\b|!)/;
/** The `&&` in `NOT done && token < 2`. */
const andAfterNegation = / &&(?<=\bnot \w+ &&) (?=\(?\w+ *(?:[=<>]|is\b))/;
/** The `||` in `lease IS NULL || lease < now()`. */
const orBetweenComparisons = / ?\|\|(?<=(?:[^->#][=<>] *[:\w.']+|\bis null) ?\|\|) ?(?=[:\w.]+ *[=<>!])/;

/** These change where a statement ends. */
export const foreignClauses: readonly Pattern[] = [
  { pattern: /`([^`\n]+)`/, fix: '$1', cause: instead },
  {
    pattern: /\b(?<at>on duplicate key\s+update) (\w+) ?= ?\2(?= *;? *(?:\n|$))/,
    fix: 'ON CONFLICT DO NOTHING',
    cause: skipDuplicate,
  },
  { pattern: /\bon duplicate(?: key\s+| )update\b/, cause: upsert },
  {
    pattern: /\bon (?:duplicate(?: key)? (?:do )?(?:nothing|ignore|skip)|conflict (?:do )?(?:ignore|skip))\b/,
    fix: 'ON CONFLICT DO NOTHING',
    cause: instead,
  },
  { pattern: /\b(?:(?:insert or )?replace|upsert|insert or update)(?= into\b)/, cause: upsert },
  { pattern: /\b(begin|commit|rollback) trans?\b/, fix: '$1', cause: instead },
  {
    pattern: anyOf(semicolonBeforeClause, semicolonBeforeValues),
    fix: '',
    cause: {
      en: 'this semicolon ends the statement before its next clause; delete it',
      ru: 'точка с запятой обрывает запрос, а дальше идёт его продолжение; удалите её',
    },
  },
  {
    pattern: /\\(?= *\n)/,
    fix: '',
    cause: {
      en: 'a statement continues on the next line without a backslash',
      ru: 'запрос переносится на следующую строку без обратной косой черты',
    },
  },
];

export const foreignSql: readonly Pattern[] = [
  {
    pattern: /^(?<at>insert (?:or )?ignore|insert if not exists)(?: into)?([\s\S]*\))/,
    fix: 'INSERT INTO$2 ON CONFLICT DO NOTHING',
    cause: skipDuplicate,
  },
  { pattern: /^insert (?:or )?ignore\b|\bif not exists\b(?<=^insert\b[\s\S]*)/, cause: skipDuplicate },
  { pattern: /^insert into \w+\s+(?<at>set)\b/, cause: instead('INSERT … SET', 'INSERT INTO … (…) VALUES (…)') },
  {
    pattern: /^select (?<at>top[ (]+(\d+)\)?) ((?:(?!\sfor update)[\s\S])*)/,
    fix: 'SELECT $3 LIMIT $2',
    cause: (typed) => instead(typed, 'LIMIT'),
  },
  { pattern: /\blimit (\d+), *(\d+)/, fix: 'LIMIT $2 OFFSET $1', cause: instead },
  { pattern: /\bvalues ?\((?<=[=<>] *values ?\()(\w+)\)/, fix: 'excluded.$1', cause: instead },
  {
    pattern: /\[(?<=(?:\b(?:into|from|update|where|set|select|and) |[(,] *)\[)(?<!\barray\b[\s\S]*)([a-z_]\w*)\]/,
    fix: '$1',
    cause: instead,
  },
  { pattern: /\bdbo\.(\w+)/, fix: '$1', cause: instead },
  { pattern: /\bwith \((?:upd|row|hold|x)lock[^)]*\)/, cause: (typed) => instead(typed, 'SELECT … FOR UPDATE') },
  {
    pattern: /\boutput (?:inserted|deleted)\b|\b(?:last_insert_id|scope_identity)\(\)/,
    cause: (typed) => instead(typed, 'RETURNING'),
  },
  {
    pattern: /@@rowcount|\b(?:row_count|changes)\(\)/,
    cause: (typed) => ({
      en: `there is no ${typed}; "if row" checks whether the last statement changed a row`,
      ru: `${typed} здесь нет; изменил ли последний запрос строку, проверяет «if row»`,
    }),
  },
  { pattern: /\bfrom dual\b|\bwith \(nolock\)/, fix: '', cause: notInPostgres },
  { pattern: anyOf(foreignTimeCall, foreignTimeValue), fix: 'now()', cause: instead },
  { pattern: /\b(?:ifnull|isnull|nvl)(?=\()/, fix: 'coalesce', cause: instead },
  { pattern: /\b(?:uuid|newid)\(\)/, fix: 'gen_random_uuid()', cause: instead },
  {
    pattern: /\bi?if(?<=[=,(] *i?if)(?= ?\()/,
    cause: (typed) => instead(`${typed}(…)`, 'CASE WHEN … THEN … ELSE … END'),
  },
  { pattern: /\bmax(?=\([^(),]+,)/, fix: 'greatest', cause: instead },
  { pattern: /\bdate_add\(([^,]+), *interval (\d+ \w+)\)/, fix: "$1 + interval '$2'", cause: instead },
  { pattern: /\bdateadd\((\w+), *(-?\d+), *(\w+(?:\(\))?)\)/, fix: "$3 + interval '$2 $1'", cause: instead },
  { pattern: /\binterval (\d+ ?[a-z]+)/, fix: "interval '$1'", cause: instead },
  {
    pattern: /\b(now\(\) *[+-]) *(\d+ ?(?:s|m|h|sec|min|(?:second|minute|hour|day)s?))\b/,
    fix: "$1 interval '$2'",
    cause: instead,
  },
  { pattern: /\b(now\(\) *[+-]) *(\d+)\b(?!\s*[*.:/])/, fix: "$1 interval '$2 seconds'", cause: instead },
  { pattern: /\bnow(?<=[=<>] *now)(?<!\bas now\b[\s\S]*)\b(?! ?[(.])/, fix: 'now()', cause: instead },
  { pattern: /\bis not(?= [':\d])|\bnot =/, fix: '<>', cause: instead },
  { pattern: /\bis(?= [':\d])(?<!^comment[\s\S]*)/, fix: '=', cause: instead },
  { pattern: /\+(?<=:\w+ *\+)(?= *'_*' *\+ *:)|\+(?<=\|\| *'_*' *\+)/, fix: '||', cause: instead },
  { pattern: /!==/, fix: '<>', cause: instead },
  { pattern: /={2,}/, fix: '=', cause: instead },
  { pattern: /=([<>])(?<![(,]\s*"?\w+"?\s*=>)/, fix: '$1=', cause: instead },
  { pattern: /:=(?<![(,]\s*\w+\s*:=)/, fix: '=', cause: instead },
  // Both are operators of PostgreSQL too, but one comparison cannot be the operand of another.
  { pattern: anyOf(andAfterComparison, andAfterNegation), fix: ' AND ', cause: instead },
  { pattern: orBetweenComparisons, fix: ' OR ', cause: instead },
  { pattern: /(?<=[\s(])!(\w+)/, fix: 'NOT $1', cause: instead },
  { pattern: /\b(\w+) *([-+*])=/, fix: '$1 = $1 $2', cause: (typed, fix) => instead(`${typed} …`, `${fix} …`) },
  { pattern: /\b(\w+)\+\+(?<=\b\1 *= *\w+\+\+)/, fix: '$1 + 1', cause: instead },
  { pattern: /\b(\w+)\+\+/, fix: '$1 = $1 + 1', cause: instead },
  { pattern: /\b(?:none|nil|undefined)\b(?<=(?:[=,] *|\bis (?:not )?)\w+)/, fix: 'NULL', cause: instead },
  { pattern: / ?(?:!=|<>) *null\b/, fix: ' IS NOT NULL', cause: nullComparison, mayRun: true },
  {
    pattern: / ?= *null\b(?<=\b(?:where|and|or|when)[\s(]+[:\w.]+ *= *null)/,
    fix: ' IS NULL',
    cause: nullComparison,
    mayRun: true,
  },
];

/** Matches the type of a column in CREATE TABLE or ADD COLUMN, unless the text also defines that name. */
const columnType = (names: string) =>
  new RegExp(
    `(?<=(?:[(,]|\\badd(?: column)?)\\s*(?!select\\b|column\\b)\\b\\w+ +)(${names})(?![\\w(])(?<!(?:type|domain) \\1\\b[\\s\\S]*)`,
  );

export const foreignDefinitions: readonly Pattern[] = [
  { pattern: /\bauto_?increment\b|\bidentity ?\(\d+, *\d+\)/, fix: 'GENERATED BY DEFAULT AS IDENTITY', cause: instead },
  { pattern: columnType('datetime2?'), fix: 'timestamptz', cause: instead },
  {
    pattern: columnType(
      'str|string|(?:long|medium|n)text|n?varchar\\(max\\)|(?:nvarchar|varchar2|text)(?:\\(\\d+\\))|nvarchar',
    ),
    fix: 'text',
    cause: instead,
  },
  { pattern: columnType('(?:tiny)?int(?:eger)?\\(\\d+\\)|tinyint|number|int32'), fix: 'integer', cause: instead },
  { pattern: columnType('long|int64|bigint\\(\\d+\\)'), fix: 'bigint', cause: instead },
  { pattern: columnType('double(?!\\s+precision)'), fix: 'double precision', cause: instead },
  { pattern: /\b0(?<=\bbool(?:ean)?(?: not null)? default 0)/, fix: 'false', cause: instead },
  { pattern: /\b1(?<=\bbool(?:ean)?(?: not null)? default 1)/, fix: 'true', cause: instead },
  { pattern: /\bunique key\b(?: \w+(?= ?\())?/, fix: 'UNIQUE', cause: instead },
  { pattern: /\bprimary(?:_?key\b|(?=\s*[,)]))/, fix: 'PRIMARY KEY', cause: instead },
  { pattern: /(?<=\)\s*)engine *= *\w+[^;\n]*|(?<=int(?:eger)? )unsigned\b/, fix: '', cause: notInPostgres },
];
