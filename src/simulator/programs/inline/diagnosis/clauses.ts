// Missing, surplus and misplaced words and commas in a statement.

import { instead, type Pattern } from './patterns.ts';

const missing = (word: string) => (typed: string) => ({
  en: `${word} is missing after ${typed}`,
  ru: `после ${typed} пропущено ${word}`,
});
const missingComma = (typed: string) => ({
  en: `a comma is missing after ${typed}`,
  ru: `после ${typed} пропущена запятая`,
});
const needsParentheses = (typed: string) => ({
  en: `the list after ${typed} needs parentheses`,
  ru: `список после ${typed} пишется в круглых скобках`,
});
const strayComma: Pattern = {
  pattern: /,(?=\s*(?:[,)]|$|(?:from|where|returning|on conflict)\b))/,
  fix: '',
  cause: { en: 'no item follows this comma; delete it', ru: 'лишняя запятая: список на ней заканчивается' },
};

export const clauseMistakes: readonly Pattern[] = [
  { pattern: /^insert (?:in to|in|to|into table)\b/, fix: 'INSERT INTO', cause: instead },
  { pattern: /^(insert)(?= (?!into\b)\w+\s*(?:\(|values\b))/, fix: '$1 INTO', cause: missing('INTO') },
  { pattern: /^(delete) \*/, fix: '$1', cause: instead },
  { pattern: /^(delete)(?= (?!from\b)\w+(?:\s+where\b|$))/, fix: '$1 FROM', cause: missing('FROM') },
  { pattern: /^(update) (?:table|into|from)\b/, fix: '$1', cause: instead },
  { pattern: /(^update (?!set\b)\w+|\bdo update)(?=\s+\w+ *=)/, fix: '$1 SET', cause: missing('SET') },
  { pattern: /\bvalue(?<=^insert into \w+\s*(?:\([^()]*\)\s*)?\bvalue)(?= ?\()/, fix: 'VALUES', cause: instead },
  {
    pattern: /^(insert into \w+(?: ?\([\w, ]+\))?)(?=\s*\(:(?![\s\S]*\bvalues\b))/,
    fix: '$1 VALUES',
    cause: missing('VALUES'),
  },
  { pattern: /\b(?<at>values) [[{]?(:\w+(?:, *[:\w']+)*)[\]}]?/, fix: '$1 ($2)', cause: needsParentheses },
  { pattern: /\b(?<at>on conflict) (\w+(?:, *\w+)*)(?=\s+do\b)/, fix: '$1 ($2)', cause: needsParentheses },
  { pattern: /\b(on conflict(?: ?\([^()]*\))?)(?= (?:nothing|update|select)\b)/, fix: '$1 DO', cause: missing('DO') },
  { pattern: /\b(on conflict(?: ?\([^()]*\))?)$/, fix: '$1 DO NOTHING', cause: missing('DO NOTHING') },
  {
    pattern: /\bon conflict(?=\s+do\s+update\b)/,
    cause: {
      en: 'DO UPDATE needs the columns of the unique key: ON CONFLICT (column) DO UPDATE',
      ru: 'для DO UPDATE нужно указать колонки уникального ключа: ON CONFLICT (колонка) DO UPDATE',
    },
  },
  {
    pattern: /\bon conflict(?=\s+do\s+select\b)/,
    cause: {
      en: 'DO SELECT needs the columns of the unique key: ON CONFLICT (column) DO SELECT',
      ru: 'для DO SELECT нужно указать колонки уникального ключа: ON CONFLICT (колонка) DO SELECT',
    },
  },
  {
    pattern: /\bdo\s+select\b(?![\s\S]*\breturning\b)/,
    cause: { en: 'DO SELECT needs a RETURNING clause', ru: 'после DO SELECT нужен RETURNING' },
  },
  {
    pattern: /^(?:update|delete|select)\b[\s\S]*\b(?<at>on conflict)\s*(?:\(|do\b)/,
    cause: { en: 'only INSERT can have ON CONFLICT', ru: 'ON CONFLICT бывает только у INSERT' },
  },
  {
    pattern:
      /\b(?<at>returning [\w*, ]+|limit \d+|order by [\w, ]+|for update) (on conflict.*|where [^()\n]*|(?<=limit \d+ )order by [\w, ]+)$/,
    fix: '$2 $1',
    cause: (typed) => ({
      en: `the clauses are in the wrong order: ${typed} comes later`,
      ru: `части запроса идут не по порядку: ${typed} пишется позже`,
    }),
  },
  {
    pattern: /\bvalues ?\(([^()]*)\)(?=\s+where\b)/,
    fix: 'SELECT $1',
    cause: {
      en: 'VALUES cannot have a WHERE; write INSERT … SELECT … WHERE',
      ru: 'у VALUES не бывает WHERE; пишите INSERT … SELECT … WHERE',
    },
  },
  {
    pattern: /^(?:update|delete)\b(?![\s\S]*\bselect\b)[\s\S]*?\s(?<at>limit|order by)\b/,
    cause: (typed) => ({
      en: `in PostgreSQL, UPDATE and DELETE have no ${typed}; choose the rows in a subquery: WHERE … IN (SELECT … LIMIT 1)`,
      ru: `в PostgreSQL у UPDATE и DELETE нет ${typed}; выберите строки подзапросом: WHERE … IN (SELECT … LIMIT 1)`,
    }),
  },
  {
    pattern: /:(?<=(?:\bset |(?:\bon conflict|^insert into \w+) ?\([\w, ]*):)(\w+)/,
    fix: '$1',
    cause: (typed, fix) => ({
      en: `a column is needed here, not the parameter ${typed}; write ${fix}`,
      ru: `здесь нужна колонка, а не параметр ${typed}; пишите ${fix}`,
    }),
  },
  {
    pattern:
      /\b(\w+)\.(?<=^(?:update|insert into) \1\b[\s\S]*(?:\bset|,)\s+\w+\.)(?<!\b(?:where|returning|select)\b[\s\S]*)(\w+)(?= *=)/,
    fix: '$2',
    cause: { en: 'SET names a column without its table', ru: 'в SET колонка пишется без имени таблицы' },
  },
  {
    pattern: / (?<at>and)(?<=\bset\s+(\w+) *= *(?!\2 and)[:\w.']+(?: *[+-] *[:\w]+)? and)(?=\s+\w+ *=)/,
    fix: ',',
    cause: {
      en: 'assignments in SET are separated by commas, not by AND',
      ru: 'присваивания в SET разделяют запятой, а не AND',
    },
  },
  {
    pattern:
      /,(?<=\b(?:where|and) [\w.]+ *[=<>]+ *[:\w']+,)(?<=\bwhere\b(?:(?!returning|order|set)[^()])*)(?=\s*[:\w.]+ *[=<>])/,
    fix: ' AND',
    cause: {
      en: 'conditions in WHERE are joined by AND, not by commas',
      ru: 'условия в WHERE соединяют через AND, а не запятой',
    },
  },
  strayComma,
  {
    pattern: /\breturns?\b(?<=^(?:insert|update|delete)\b[\s\S]*)(?= (?!from\b|as\b|set\b|where\b|values\b)[a-z*])/,
    fix: 'RETURNING',
    cause: instead,
  },
  { pattern: /(?<=\)\s+)(?:(?:if|when|in) |on_?)?conflict\b(?=\s*(?:\(|do\b))/, fix: 'ON CONFLICT', cause: instead },
  { pattern: /\bdo nothing(?<=^insert\b[\s\S]*)(?<!conflict[\s\S]*)/, fix: 'ON CONFLICT DO NOTHING', cause: instead },
  {
    pattern: /\b(?<![:.])(order|group)(?= (?!by\b|from\b)\w)(?<!\b(?:from|into|update|as) \w+)/,
    fix: '$1 BY',
    cause: missing('BY'),
  },
  {
    pattern: /^(select (?:\*|(?:\w+, *)+\w+|1))(?= (?!from\b)\w+\s+where \w+(?<!not|exists)\b)/,
    fix: '$1 FROM',
    cause: missing('FROM'),
  },
  { pattern: /\b(from \w+)(?<!distinct from \w+)(?= \w+ *=)/, fix: '$1 WHERE', cause: missing('WHERE') },
  { pattern: /((?<!:):\w+|'_*')(?=\s+:\w| +')/, fix: '$1,', cause: missingComma },
  {
    pattern: /(?<=\bwhere\b[^()]*[=<>] *)(:\w+|'_*'|\d+|true|false)(?=\s+[\w.]+ *[=<>])/,
    fix: '$1 AND',
    cause: missing('AND'),
  },
  {
    pattern:
      /(?<!:)(:\w+|'_*'|\b\d+|\b(?:true|false|excluded\.\w+))(?=\s+(?!end\b|day\b|hour\b|minute\b|second\b)\w+ *=)/,
    fix: '$1,',
    cause: missingComma,
  },
  { pattern: /(?<=^insert into \w+ ?\((?:\w+, *)*)(?!select|table)(\w+)(?= \w+[,)])/, fix: '$1,', cause: missingComma },
  {
    pattern:
      /^select\b[^()]*?(?:\([^()]*\))? (?<at>into [@:]?\w+)|^(?:declare|set) @\w+|^declare \w+ (?![\s\S]*\bcursor\b)/,
    cause: {
      en: 'inline code has no variables; after SELECT … AS name, the value is :name',
      ru: 'переменных здесь нет; после SELECT … AS имя значение доступно как :имя',
    },
  },
];

export const definitionMistakes: readonly Pattern[] = [
  strayComma,
  {
    pattern: /(?<!^create schema[\s\S]*)(\)|\b\w+)(?=\s+(?:create (?:table|unique|index)|alter table)\b)/,
    fix: '$1;',
    cause: {
      en: 'in a schema, each statement ends with a semicolon',
      ru: 'в схеме после каждого запроса нужна точка с запятой',
    },
  },
  {
    pattern:
      /\b(text|int|integer|bigint|boolean|timestamptz|primary key|null|unique|false)(?=\s+(?:(?!as\b|default\b)\w+ (?:text|int|integer|bigint|boolean|timestamptz)\b|(?:primary key|unique) ?\())(?<=^create table[\s\S]*)/,
    fix: '$1,',
    cause: missingComma,
  },
];
