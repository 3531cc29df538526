// Makes the catalogs usable for a database whose schemas are renamed, and that shares them with other databases.

import { assertDefined } from '../../../common/base/assert.ts';
import { markExpressions } from '../sql/clauses.ts';
import { functionNameAt, isString } from '../sql/code.ts';
import { findNameType, type SqlCommand } from '../sql/commands.ts';
import type { Token } from '../sql/lexer.ts';
import { isName } from '../sql/names.ts';
import { createWordFilter } from '../sql/phrases.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { Edit } from '../sql/rewritten-sql.ts';
import { isOperator, isWord } from '../sql/split.ts';
import { type AdminSteps, createHelperSchema } from './catalog.ts';
import type { SchemaMap } from './schema-map.ts';

/** The catalog columns and the function that give a schema's name. */
export const schemaColumn = /\b(?:nspname|schemaname|schema_name|[a-z]+_schema(?<!information_schema))\b/i;
export const mentionsCatalog = createWordFilter('pg_* information_schema current_schema*');

/** The indexes of the names of the catalog tables and views that a command reads. A table of `databases` is none. */
export function findCatalogs({ tokens, kind }: SqlCommand, databases: readonly SchemaMap[]): number[] {
  if (kind === 'name') return [];
  const inExpression = markExpressions(tokens);
  return [...tokens.keys()].filter((index) => {
    const token = tokens[index];
    const qualifier = isOperator(tokens[index - 1], '.') ? tokens[index - 2]?.value : undefined;
    if (!isName(token) || inExpression[index] || isOperator(tokens[index + 1], '.')) return false;
    if (functionNameAt(tokens, index) || isOperator(tokens[index - 1], '::')) return false;
    if (qualifier === 'information_schema') return true;
    if (!token.value.startsWith('pg_')) return false;
    if (qualifier !== undefined) return qualifier === 'pg_catalog';
    return databases.every((schemas) => schemas.schemasWith(token.value).size === 0);
  });
}

/** The strings that are certainly schema names: in `'public'::regnamespace`, or in `table_schema = 'public'`. */
export function findSchemaStrings(command: SqlCommand, schemas: SchemaMap): Token[] {
  const { tokens } = command;
  if (!tokens.some(isString)) return [];
  const readsCatalog = findCatalogs(command, [schemas]).length > 0;
  const namesOwnObject =
    readsCatalog && tokens.some((token) => isName(token) && schemas.schemasWith(token.value).size > 0);
  const givesSchemaName = ({ value }: Token) =>
    value === 'current_schema' ||
    value === 'tg_table_schema' ||
    (readsCatalog && schemaColumn.test(value) && !(namesOwnObject && schemas.mayHaveColumn(value)));
  let isCompared = false;
  return tokens.filter((token, index) => {
    if (isName(token) && !isWord(token, 'in', 'not')) isCompared = givesSchemaName(token);
    const previous = tokens[index - 1];
    if (isOperator(token, ',') && !isString(previous)) isCompared = false;
    if (!isString(token)) return false;
    const isOperand = previous?.kind === 'operator' && ['=', '<>', '!=', '(', ','].includes(previous.value);
    return (isCompared && isOperand) || findNameType(tokens, index)?.endsWith('regnamespace');
  });
}

/** If the schemas keep their names, only a cast of the database's name is replaced, because it would fail. */
export function replaceCatalogValues(command: SqlCommand, schemas: SchemaMap): Edit[] {
  const isCast = (token: Token, index: number) =>
    isString(token) && findNameType(command.tokens, index) === 'regnamespace';
  const strings = new Set(schemas.keepsNames ? command.tokens.filter(isCast) : findSchemaStrings(command, schemas));
  return command.tokens.flatMap((token, index) => {
    const realName = schemas.realName(token.value);
    if (!strings.has(token) || realName === token.value) return [];
    const isParsed = findNameType(command.tokens, index) !== null;
    return command.toEdit(token, literal(isParsed ? identifier(realName) : realName));
  });
}

/**
 * Keeps a migration from finding the objects of other databases. It creates a filtered view of each catalog that the
 * commands read, and returns the edits that make them read the views.
 */
export function* hideOtherDatabases(commands: readonly SqlCommand[], schemas: SchemaMap): AdminSteps<Edit[]> {
  const uses = commands.flatMap((command) =>
    findCatalogs(command, [schemas]).map((index) => ({
      command,
      index,
      name: assertDefined(command.tokens[index], 'catalog'),
    })),
  );
  if (uses.length === 0) return [];
  const helper = yield* createHelperSchema(schemas);
  const views = yield viewsQuery([...new Set(uses.map(({ name }) => name.value))], helper, schemas);
  if (views.length > 0) yield views.map(([, create]) => create).join('; ');
  const filtered = new Set(views.map(([name]) => name));
  return uses.flatMap(({ command: { tokens, toEdit }, index, name }) => {
    const first = isOperator(tokens[index - 1], '.') ? tokens[index - 2] : undefined;
    const span = { start: (first ?? name).start, end: name.start };
    return filtered.has(name.value) ? toEdit(span, `${identifier(helper)}.`) : [];
  });
}

/** Selects the name and the CREATE VIEW of each catalog that has a column for a schema, a table or a type. */
function viewsQuery(catalogs: readonly string[], helper: string, schemas: SchemaMap): string {
  const { addPrefix } = schemas.registry;
  const ownNames = [...schemas.realNames.values()].map(literal).join(', ');
  const extensions = [...schemas.extensionPath].map((schema) => ` OR oid = ${literal(schema)}::regnamespace`);
  const hasSameOwner = ` OR nspowner = (SELECT nspowner FROM pg_catalog.pg_namespace WHERE nspname = ${literal(schemas.home)})`;
  const own = `FROM pg_catalog.pg_namespace WHERE nspname IN ('pg_catalog', 'information_schema', ${ownNames})
    ${extensions.join('')} ${addPrefix ? '' : hasSameOwner}`;
  const filters = Object.entries({
    namespace$: `SELECT oid ${own}`,
    '^nspname$|schema(_?name)?$': `SELECT nspname ${own}`,
    'relid$|^ev_class$': `SELECT oid FROM pg_catalog.pg_class WHERE relnamespace IN (SELECT oid ${own})`,
    typid$: `SELECT oid FROM pg_catalog.pg_type WHERE typnamespace IN (SELECT oid ${own})`,
  }).map(([pattern, values]) => `(${literal(pattern)}, ${literal(values)})`);
  // A view cannot have a column of a pseudo-type.
  const columns = `SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_catalog.pg_attribute
    WHERE attrelid = c.oid AND attnum > 0 AND atttypid <> 'anyarray'::regtype`;
  return `SELECT DISTINCT ON (relname) relname, format(
      'CREATE VIEW %1$I.%2$I WITH (security_invoker) AS SELECT %6$s FROM %3$s WHERE %4$I IN (%5$s); GRANT SELECT ON %1$I.%2$I TO PUBLIC',
      ${literal(helper)}, relname, c.oid::regclass, attname, own_values, (${columns}))
    FROM pg_catalog.pg_class c JOIN pg_catalog.pg_attribute ON attrelid = c.oid
    JOIN (VALUES ${filters.join(', ')}) filters (pattern, own_values) ON attname ~ pattern
    WHERE relnamespace IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
      AND relkind IN ('r', 'v') AND relname IN (${catalogs.map(literal).join(', ')})
    ORDER BY relname, attnum`;
}
