import { codeTokens, functionNameAt, isString } from './code.ts';
import { listItemsAt, spanOfTokens } from './commands.ts';
import type { Span, Token } from './lexer.ts';
import { isName } from './names.ts';
import { settingAt } from './setting-changes.ts';
import { isWord } from './split.ts';

/** The span is the text to replace: the list after SET, the string in `set_config`, or a whole RESET. */
export interface PathSetting extends Span {
  readonly form: 'list' | 'string' | 'reset';
  readonly schemas: readonly string[];
}

/** PostgreSQL's default. A setting that asks for the default has this very array. */
export const defaultPath: readonly string[] = ['$user', 'public'];

/** Whether a scenario can create objects in a schema on a search path. */
export function isUserSchema(name: string): boolean {
  return !/^(?:$|\$user$|information_schema$|pg_)/.test(name);
}

/** Finds where a command, or a clause of a function, sets `search_path` to a constant. */
export function findPathSetting(tokens: readonly Token[]): PathSetting | null {
  for (const index of tokens.keys()) {
    const nameIndex = settingAt(tokens, index);
    if (nameIndex >= 0 && tokens[nameIndex]?.value === 'search_path') return readSet(tokens, nameIndex);
  }
  if (!isWord(tokens[0], 'select', 'perform')) return null;
  const callIndex = isWord(tokens[1], 'pg_catalog') ? 3 : 1;
  if (functionNameAt(tokens, callIndex) !== 'set_config') return null;
  const [_call, _opening, name, _comma, value, ...rest] = tokens.slice(callIndex);
  // The rest is a comma, `is_local` and the closing parenthesis.
  if (name?.value !== 'search_path' || !value || !isString(value) || rest.length !== 3) return null;
  const items = codeTokens(value.value).filter(isName);
  return { ...spanOfTokens([value]), form: 'string', schemas: items.map((item) => item.value) };
}

/** Whether it is the `set_config` with which a dump empties its path, because it qualifies every name. */
export function clearsPath(tokens: readonly Token[]): boolean {
  return isWord(tokens[0], 'select') && findPathSetting(tokens)?.schemas.some(isUserSchema) === false;
}

/** `nameIndex` is that of the word `search_path`. */
export function readSet(tokens: readonly Token[], nameIndex: number): PathSetting | null {
  if (isWord(tokens[0], 'reset')) return { ...spanOfTokens(tokens), form: 'reset', schemas: defaultPath };
  const items = listItemsAt(tokens, nameIndex + 2);
  const isConstant = items.length > 0 && items.every((item) => isName(item) || isString(item));
  if (!isConstant || isWord(tokens[nameIndex + 1], 'from') || isWord(tokens[nameIndex - 1], 'reset')) return null;
  const schemas = isWord(items[0], 'default') ? defaultPath : items.map(({ value }) => value);
  return { ...spanOfTokens(items), form: 'list', schemas };
}
