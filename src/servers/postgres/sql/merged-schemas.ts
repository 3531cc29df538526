import { blockTokens } from './code.js';
import { isName, skipModifiers } from './defined-tables.js';
import type { Span, Token } from './lexer.js';
import { isOperator, isWord, type StatementTokens } from './split.js';

const objectKinds = ['table', 'view', 'sequence', 'type', 'domain', 'function', 'procedure', 'aggregate', 'collation'];
const nameFunctions = ['nextval', 'setval', 'currval', 'to_regclass', 'pg_get_serial_sequence'];
const nameTypes = /^reg(?:class|collation|config|dictionary|namespace|oper|operator|proc|procedure|role|type)$/;
/** Both capture the text before the qualifier, the qualifier with its dot, and the schema's name. */
const qualifierOfName = /(^'+)("?(\w+)"?\.)/g;
const qualifierInDynamicSql = /(\b(?:from|join|into|update|table|truncate|exists|partition of)\s+)("?(\w+)"?\.)/gi;

/** Two objects that would get the same name. `start` is the offset of the second. */
export interface NameClash {
  readonly first: string;
  readonly second: string;
  readonly start: number;
}

/** The schemas that a definition creates. A scenario's database is one schema, so their objects all move into it. */
export class MergedSchemas {
  readonly names = new Set<string>();
  clash: NameClash | null = null;
  /** Used to distinguish `outbox.messages`, a table in a schema, from `outbox.id`, a column of a table or alias. */
  readonly #objects = new Set<string>();
  /** Schemas that contain extensions, whose objects the definition does not list. */
  readonly #schemasWithExtensions = new Set<string>();
  readonly #schemaByObject = new Map<string, string>();

  constructor(statements: readonly StatementTokens[]) {
    for (const { tokens } of statements) {
      const name = parseCreateSchema(tokens);
      if (name !== null && name !== 'public') this.names.add(name);
    }
    if (this.names.size === 0) return;
    for (const { tokens } of statements) {
      this.#recordObjects([...tokens, ...blockTokens({ tokens })]);
      this.#recordClash(tokens);
    }
  }

  #recordObjects(tokens: readonly Token[]): void {
    for (const [index, token] of tokens.entries()) {
      const next = tokens[index + 1]?.value ?? '';
      if (isWord(token, 'schema') && isWord(tokens[1], 'extension')) this.#schemasWithExtensions.add(next);
      const previous = tokens[index - 1];
      const startsNewName = isWord(token, 'to', 'name') && isWord(previous, 'rename', 'sequence');
      const startsObject = isWord(token, ...objectKinds, 'index', 'statistics') || isWord(previous, 'attach');
      if (startsNewName || startsObject) this.#objects.add(objectAfter(tokens, index).name);
    }
  }

  #recordClash(tokens: readonly Token[]): void {
    const kindIndex = tokens.slice(0, 5).findIndex((token) => isWord(token, ...objectKinds));
    if (kindIndex < 0) return;
    const { schema, name } = objectAfter(tokens, kindIndex);
    const key = isWord(tokens[kindIndex], 'function', 'procedure', 'aggregate') ? `${name}()` : name;
    const isMoved = isWord(tokens.at(-3), 'rename') || isWord(tokens.at(-2), 'schema');
    if (isWord(tokens[0], 'drop') || isMoved) this.#schemaByObject.delete(key);
    if (!isWord(tokens[0], 'create')) return;
    const earlierSchema = this.#schemaByObject.get(key) ?? schema;
    if (earlierSchema !== schema) {
      this.clash ??= { first: `${earlierSchema}.${name}`, second: `${schema}.${name}`, start: tokens[0]?.start ?? 0 };
    }
    this.#schemaByObject.set(key, schema);
  }

  /**
   * Whether the statement only creates, comments on or drops an empty merged schema, or moves an object between merged
   * schemas.
   */
  isSetup(tokens: readonly Token[]): boolean {
    if (this.names.size === 0) return false;
    if (isWord(tokens[0], 'comment')) return isWord(tokens[2], 'schema');
    const last = tokens.at(-1)?.value ?? '';
    if (isWord(tokens[0], 'drop')) return isWord(tokens[1], 'schema') && this.names.has(last);
    const isMove = isWord(tokens[0], 'alter') && isWord(tokens.at(-3), 'set') && isWord(tokens.at(-2), 'schema');
    return isMove ? last === 'public' || this.names.has(last) : parseCreateSchema(tokens) !== null;
  }

  /** Finds these schemas' qualifiers in a statement and its function body. Strings that are data stay as they are. */
  qualifiersIn(statement: readonly Token[]): Span[] {
    if (this.names.size === 0) return [];
    const tokens = [...statement, ...blockTokens({ tokens: statement })];
    let isDynamic = false;
    return tokens.flatMap((token, index): Span[] => {
      if (isWord(token, 'execute', 'format')) isDynamic = index >= statement.length;
      if (isOperator(token, ';')) isDynamic = false;
      if (token.kind === 'string' || token.kind === 'dollar-string') {
        if (isObjectName(tokens, index)) return this.#qualifiersInString(token, qualifierOfName);
        return isDynamic ? this.#qualifiersInString(token, qualifierInDynamicSql) : [];
      }
      if (!isName(token) || !this.names.has(token.value) || isOperator(tokens[index - 1], '.')) return [];
      const [dot, name, after] = tokens.slice(index + 1, index + 4);
      if (!dot || !isOperator(dot, '.') || !name) return [];
      const isObject =
        this.#objects.has(name.value) || isOperator(after, '(') || this.#schemasWithExtensions.has(token.value);
      return isObject ? [{ start: token.start, end: dot.end }] : [];
    });
  }

  #qualifiersInString(token: Token, pattern: RegExp): Span[] {
    return [...token.text.matchAll(pattern)].flatMap((match) => {
      const [, before = '', qualifier = '', schema = ''] = match;
      const start = token.start + match.index + before.length;
      return this.names.has(schema) ? [{ start, end: start + qualifier.length }] : [];
    });
  }
}

/** Whether the string at `index` names an object, as in `nextval('s')` or `'t'::regclass`. */
export function isObjectName(tokens: readonly Token[], index: number): boolean {
  if (isOperator(tokens[index + 1], '::') && nameTypes.test(tokens[index + 2]?.value ?? '')) return true;
  return isOperator(tokens[index - 1], '(') && nameFunctions.includes(tokens[index - 2]?.value ?? '');
}

/**
 * Returns the name in a CREATE SCHEMA. Returns null for other statements, and if the statement also creates objects.
 */
function parseCreateSchema(tokens: readonly Token[]): string | null {
  if (!isWord(tokens[0], 'create') || !isWord(tokens[1], 'schema')) return null;
  const [name, ...rest] = tokens.slice(skipModifiers(tokens, 2));
  const isPlain = rest.length === 0 || (rest.length === 2 && isWord(rest[0], 'authorization'));
  return isName(name) && isPlain ? name.value : null;
}

function objectAfter(tokens: readonly Token[], keywordIndex: number): { schema: string; name: string } {
  const keywordCount = isWord(tokens[keywordIndex + 1], 'concurrently') ? 2 : 1;
  const nameIndex = skipModifiers(tokens, keywordIndex + keywordCount);
  const first = tokens[nameIndex]?.value ?? '';
  if (!isOperator(tokens[nameIndex + 1], '.')) return { schema: 'public', name: first };
  return { schema: first, name: tokens[nameIndex + 2]?.value ?? '' };
}
