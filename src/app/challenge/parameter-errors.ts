// Explains errors caused by a `:name` parameter that has no value, or stands where PostgreSQL accepts none.

import type { LocalText } from '../../common/model/text.js';
import { tokenize } from '../../servers/postgres/sql/lexer.js';
import { placeholderPattern } from '../../simulator/programs/inline/code.js';
import { challengeTexts } from './texts.js';

const messages = {
  inDo: (name: string) => ({
    en: `parameters such as ${name} do not work inside DO; write the statements without DO, and branch with "if row"`,
    ru: `внутри DO параметры вроде ${name} не работают; напишите запросы без DO, а для ветвления используйте «if row»`,
  }),
  inDefinition: (name: string) => ({
    en: `parameters such as ${name} do not work in a schema or a function body; pass the value to a function as an argument`,
    ru: `в схеме и в теле функции параметры вроде ${name} не работают; передайте значение в функцию аргументом`,
  }),
  inCommand: (name: string, command: string) => ({
    en: `parameters such as ${name} do not work in ${command}; use them in SELECT, INSERT, UPDATE, DELETE, MERGE or CALL`,
    ru: `в ${command} параметры вроде ${name} не работают; они доступны в SELECT, INSERT, UPDATE, DELETE, MERGE и CALL`,
  }),
  inQuotes: (name: string) => ({
    en: `inside quotes, ${name} is plain text, not a parameter; move it out of the quotes`,
    ru: `в кавычках ${name} — обычный текст, а не параметр; вынесите его из кавычек`,
  }),
  misplaced: (name: string) => ({
    en: `syntax error at ${name}; check the text before it. A parameter is a value: it cannot name a table or a column, or follow a type name such as INTERVAL`,
    ru: `синтаксическая ошибка около ${name}; проверьте текст перед ним. Параметр — это значение: он не заменяет имя таблицы или колонки и не ставится после имени типа вроде INTERVAL`,
  }),
};

const commandsWithoutParameters = /^(?:do|lock|release|rollback|savepoint|set|truncate)$/;

export interface FailedStatement {
  /** The statement in the student's code, with its `:name` parameters. */
  readonly sourceText: string;
  /** The text that PostgreSQL received, with `$1` in place of each parameter that has a value. */
  readonly sentText: string;
  /** Where PostgreSQL located the error in `sentText`. */
  readonly offset: number;
  readonly message: string;
}

/** Returns null if no parameter caused the error. `fields` are the names that the code can use. */
export function explainParameterError(statement: FailedStatement, fields: readonly string[]): LocalText | null {
  const { sourceText, sentText, offset, message } = statement;
  const tokens = tokenize(sentText);
  const command = tokens[0]?.value ?? '';
  const token = tokens.find(({ end }) => offset < end);
  const knownParameters = fields.map((field) => `:${field}`);
  const placeholderIndex = [...sentText.matchAll(placeholderPattern)].findIndex((match) => match.index === offset);
  const name = parameterAt(sourceText.match(placeholderPattern)?.[placeholderIndex] ?? '', 0);
  if (token?.kind === 'string' || token?.kind === 'dollar-string' || token?.kind === 'identifier') {
    if (name && command === 'do') return messages.inDo(name);
    const quotedParameter =
      offset === token.start &&
      token.text.match(placeholderPattern)?.find((placeholder) => knownParameters.includes(placeholder));
    return quotedParameter ? messages.inQuotes(quotedParameter) : null;
  }
  if (!name) return null;
  if (token?.kind !== 'parameter') return explainMissingValue(name, knownParameters);
  if (commandsWithoutParameters.test(command)) return messages.inCommand(name, command.toUpperCase());
  return message.startsWith('syntax error') ? messages.misplaced(name) : null;
}

/** Returns null unless the schema has a parameter at `offset`, where PostgreSQL located an error. */
export function explainParameterInSchema(sql: string, offset: number): LocalText | null {
  const name = parameterAt(sql, offset);
  return name ? messages.inDefinition(name) : null;
}

function parameterAt(text: string, offset: number): string | undefined {
  return /^:\w+/.exec(text.slice(offset))?.[0];
}

function explainMissingValue(name: string, knownParameters: readonly string[]): LocalText {
  // Other records may have a field that this one lacks.
  const otherParameters = knownParameters.filter((knownName) => knownName !== name).join(', ');
  return otherParameters
    ? challengeTexts.noValue(name.slice(1), otherParameters)
    : challengeTexts.noField(name.slice(1));
}
