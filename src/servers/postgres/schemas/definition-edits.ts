// The edits that only a definition needs: for its schema commands and its search paths. Each statement stays one statement.

import { findBodies } from '../sql/code.ts';
import { readCommand, type SqlCommand, spanOfTokens } from '../sql/commands.ts';
import { findExecuted } from '../sql/dynamic-sql.ts';
import { clearsPath, defaultPath, findPathSetting, isUserSchema, type PathSetting } from '../sql/path-setting.ts';
import { createWordFilter } from '../sql/phrases.ts';
import { replacePolicyRoles } from '../sql/policies.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { Edit } from '../sql/rewritten-sql.ts';
import { isWord } from '../sql/split.ts';
import { findSchemaNames, hasComputedName } from './declarations.ts';
import { type QualifierEdit, replaceQualifiers } from './qualifier-edits.ts';
import { everySchema, type SchemaMap } from './schema-map.ts';

const mayGenerateValues = createWordFilter('*uuid* seeded_*');

/** `searchesEverySchema` appends every schema to each path that the definition sets. */
export function editDefinition(
  commands: readonly SqlCommand[],
  schemas: SchemaMap,
  searchesEverySchema: boolean,
): QualifierEdit[] {
  return [
    ...commands.flatMap((command) => editSchemaCommand(command, schemas)),
    ...commands.flatMap((command) => editSearchPath(command, schemas, searchesEverySchema)),
    ...(/policy/i.test(schemas.definition) ? replacePolicyRoles(schemas.commands) : []),
    ...replaceQualifiers(commands, { own: schemas, readable: [] }),
  ];
}

/** On a user's server, only this procedure creates a scenario's schemas, so that none can lack the run's prefix. */
export function createSchemaProcedureSql(shared: string): string {
  return `CREATE PROCEDURE ${shared}.create_schema(name text, may_exist boolean) LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  IF NOT starts_with(name, '${shared}_') OR starts_with(session_user, 'inbox_sim_session_') THEN
    RAISE insufficient_privilege USING MESSAGE =
      'permission denied to create a schema whose name is computed; use --postgres local';
  END IF;
  EXECUTE format('CREATE SCHEMA %s %I AUTHORIZATION SESSION_USER', CASE WHEN may_exist THEN 'IF NOT EXISTS' END, name);
END $$;`;
}

function editSchemaCommand(command: SqlCommand, schemas: SchemaMap): Edit[] {
  const { tokens, toEdit } = command;
  const { addPrefix, systemPath } = schemas.registry;
  const call = (name: string, mayExist: boolean) =>
    toEdit(spanOfTokens(tokens), `CALL ${systemPath[0]}.create_schema(${literal(name)}, ${mayExist})`);
  const [verb, object] = readCommand(command);
  const createsSchema = isWord(verb, 'create') && isWord(object, 'schema');
  if (createsSchema && addPrefix && findExecuted(tokens).length > 1) return [call('', false)];
  const names = hasComputedName(command) ? [] : findSchemaNames(tokens);
  const [name] = names;
  if (!createsSchema || !name) {
    const renamed = names.filter(({ value }) => schemas.realName(value) !== value);
    return renamed.map((token) => toEdit(token, identifier(schemas.realName(token.value))));
  }
  const realName = schemas.realName(name.value);
  // Some dumps create `public`.
  const mayExist = isWord(tokens[2], 'if') || name.value === 'public';
  const afterName = tokens.indexOf(name) + 1;
  const headerLength = isWord(tokens[afterName], 'authorization') ? afterName + 2 : afterName;
  if (addPrefix && headerLength === tokens.length) return [call(realName, mayExist)];
  const spelledName = realName === name.value ? name.text : identifier(realName);
  const header = `CREATE SCHEMA ${mayExist ? 'IF NOT EXISTS ' : ''}${spelledName}`;
  return [toEdit(spanOfTokens(tokens.slice(0, headerLength)), header)];
}

function editSearchPath(command: SqlCommand, schemas: SchemaMap, searchesEverySchema: boolean): Edit[] {
  // The files after a dump expect the default path, so its own ends with its transaction.
  const isLocalArgument = command.tokens.at(-2);
  const keepsPaths = !searchesEverySchema && schemas.keepsNames && schemas.extensionPath.size === 0;
  const isDumpHeader = command.kind === 'statement' && clearsPath(command.tokens);
  if (keepsPaths && isLocalArgument && isDumpHeader) return [command.toEdit(isLocalArgument, 'true')];
  const setting = hasComputedName(command) ? null : findPathSetting(command.tokens);
  if (!setting || (keepsPaths && worksAsWritten(setting, schemas))) return [];
  // A function that uses only built-in names needs no other path, except for repeatable UUIDs.
  const isCatalogOnly = setting.schemas[0] === 'pg_catalog' && !setting.schemas.some(isUserSchema);
  if (isCatalogOnly && findBodies(command.tokens).some(({ value }) => !mayGenerateValues(value))) return [];
  // Otherwise the definition would create its next objects in the simulator's schema.
  const setsOwnPath = command.kind === 'statement' && !isWord(command.tokens[0], 'create', 'alter');
  const needsHome = setsOwnPath && !setting.schemas.some((name) => isUserSchema(name) || name === everySchema);
  const listed = schemas.pathOf(needsHome ? defaultPath : setting.schemas);
  const path = searchesEverySchema ? schemas.widen(listed) : listed;
  const texts = { list: path, string: literal(path), reset: `SET search_path = ${path}` };
  return [command.toEdit(setting, texts[setting.form])];
}

/** The default of the engine's own connection is not the database's. */
function worksAsWritten({ schemas: names }: PathSetting, schemas: SchemaMap): boolean {
  return names !== defaultPath && names.every((name) => name !== everySchema && schemas.realName(name) === name);
}
