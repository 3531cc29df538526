// Runs a database's definition. It is a generator, because one engine is synchronous and the other is not.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Row, SqlFailure } from '../../../common/model/sql.ts';
import { listTables } from '../changes/capture-triggers.ts';
import {
  checkDefinition,
  DefinitionFailed,
  type DefinitionOutcome,
  type DefinitionProblem,
  toDefinitionError,
} from '../definition-failed.ts';
import type { DatabaseRoles } from '../setup-sql.ts';
import { adaptDefinition } from '../sql/adapted-sql.ts';
import { listCommands } from '../sql/commands.ts';
import { splitExtensions, trustedExtensions } from '../sql/extensions.ts';
import { isCopyData, tokenize } from '../sql/lexer.ts';
import { defaultPath } from '../sql/path-setting.ts';
import { createWordFilter } from '../sql/phrases.ts';
import { identifier } from '../sql/quote.ts';
import { dropSchemasSql, type Table } from '../table.ts';
import {
  applyOwnerRowSecurity,
  createHelperSchema,
  learnBuiltInNamesakes,
  learnExtensions,
  learnHiddenNames,
  learnObjects,
  learnSchemas,
} from './catalog.ts';
import { hideOtherDatabases } from './catalog-edits.ts';
import { createsSchema, listExtensionHosts } from './declarations.ts';
import { editDefinition } from './definition-edits.ts';
import { readRefusedCall, redirectRefusedCalls, stubsQuery } from './refused-calls.ts';
import { everySchema, mayUseSchemas, type SchemaMap } from './schema-map.ts';
import { applyNameEdits, findMissedSchema, undefinedNameCodes } from './session-sql.ts';

const mentionsSearchPath = createWordFilter('search_path');

const mentionsExtension = createWordFilter('extension');

/** A script for the database's owner. The engine discards its settings, and rolls back a transaction that it leaves open. */
export interface OwnerScript {
  readonly text: string;
  readonly searchPath: string;
  /** The data for each COPY ... FROM STDIN, in order. */
  readonly copyData: readonly string[];
  /** The engine calls this before it continues the generator. */
  report(outcome: DefinitionOutcome): void;
}

/** A string is SQL for the admin connection; see {@link AdminSteps}. */
export type DefinitionSteps<Result> = Generator<string | OwnerScript, Result, readonly Row[]>;

export interface DefinitionTarget {
  readonly schemas: SchemaMap;
  /** Null if everything runs as the user of the server's URL. */
  readonly roles: DatabaseRoles | null;
  readonly isReplica: boolean;
  /** An SQL condition that holds for invariants and for the admin connection. */
  readonly seesEveryRow: string;
  normalizeFailure(failure: SqlFailure): SqlFailure;
}

/**
 * Separates the extensions that the engine must install first from the SQL for {@link defineSchemas}.
 * @throws DefinitionFailed if the definition has unsupported SQL.
 */
export function prepareDefinition(schemas: SchemaMap): ReturnType<typeof splitExtensions> {
  const { database, definition } = schemas;
  const adapted = adaptDefinition(definition, schemas.keepsNames);
  const error = checkDefinition(database, adapted);
  if (error) throw error;
  const candidates = schemas.keepsNames && mentionsExtension(adapted) ? trustedExtensions : [];
  const asWritten = candidates.filter((name) => ownerCanInstall(name, schemas));
  return splitExtensions(adapted, asWritten);
}

/**
 * Whether the CREATE EXTENSION of a trusted extension can run as written. It must stay where it is created, and have its
 * schema, which a hosting platform may provide instead.
 */
function ownerCanInstall(name: string, { commands }: SchemaMap): boolean {
  const hosts = listExtensionHosts(commands);
  const [host, ...others] = hosts.flatMap(([extension, schema]) => (extension === name ? schema : []));
  const isDependency = name === 'cube' && hosts.some(([extension]) => extension === 'earthdistance');
  if (isDependency || others.some((other) => other !== host)) return false;
  return host === undefined || host === 'public' || createsSchema(commands, host);
}

/**
 * Creates the database's schemas, and returns its tables in creation order.
 * @throws DefinitionFailed if PostgreSQL rejects the definition.
 */
export function* defineSchemas(target: DefinitionTarget, sql: string): DefinitionSteps<Table[]> {
  const { schemas, roles } = target;
  const hasRowSecurity = /row\s+level/i.test(sql);
  yield* learnExtensions(schemas);
  // As in a restore by a superuser, no policy rejects the initial rows.
  if (roles && hasRowSecurity) yield `ALTER ROLE ${roles.owner} BYPASSRLS`;
  const outcome = yield* runWithFallback(target, sql);
  if (roles && hasRowSecurity) yield `ALTER ROLE ${roles.owner} NOBYPASSRLS`;
  if (outcome.error) throw outcome.error;
  if (hasRowSecurity) yield* applyOwnerRowSecurity(schemas, target.seesEveryRow);
  if (schemas.realNames.size > 1 || /\bexecute\b(?!\s+(?:function|procedure))/i.test(sql)) yield* learnObjects(schemas);
  yield* learnHiddenNames(schemas);
  if (/function/i.test(sql)) yield* learnBuiltInNamesakes(schemas);
  return yield* listTables(schemas, target.isReplica ? null : { roles });
}

/**
 * The definition first gets a server's search path, so `DROP TABLE IF EXISTS jobs` leaves `mq.jobs` alone. If it then
 * misses a name, it starts over with every schema on the path.
 */
function* runWithFallback(target: DefinitionTarget, sql: string): DefinitionSteps<Attempt> {
  const { schemas } = target;
  if (!mayUseSchemas(sql)) return yield* runOnce(target, sql, false);
  const uuids = `${schemas.registry.systemPath[0]}.uuid`;
  const [uuidState] = yield `SELECT last_value, is_called FROM ${uuids}`;
  const [lastValue, isCalled] = assertDefined(uuidState, 'state of the UUID sequence');
  const first = yield* runOnce(target, sql, false);
  const hasOtherPath = schemas.realNames.size > 1 || mentionsSearchPath(sql);
  if (!first.missesName || !hasOtherPath) return first;
  yield `${dropSchemasSql(schemas.all)}; SELECT setval('${uuids}', ${lastValue}, '${isCalled}')`;
  return yield* runOnce(target, sql, true);
}

interface Attempt {
  readonly error: DefinitionFailed | null;
  readonly missesName: boolean;
}

function* runOnce(target: DefinitionTarget, sql: string, searchesEverySchema: boolean): DefinitionSteps<Attempt> {
  const { schemas, roles } = target;
  const commands = listCommands(sql);
  const { edits, unsupportedParts } = redirectRefusedCalls(commands, schemas);
  yield `CREATE SCHEMA ${identifier(schemas.home)} AUTHORIZATION ${roles?.owner ?? 'CURRENT_USER'}`;
  for (const unsupported of unsupportedParts) {
    const stubs = yield stubsQuery(unsupported, yield* createHelperSchema(schemas));
    yield stubs.join('; ');
  }
  const catalogEdits = schemas.keepsNames ? [] : yield* hideOtherDatabases(commands, schemas);
  const data = /stdin/i.test(sql) ? tokenize(sql).filter(isCopyData) : [];
  const mapped = applyNameEdits(sql, [
    ...data.map(({ start, end }) => ({ start, end, text: '\n' })),
    ...edits,
    ...catalogEdits,
    ...editDefinition(commands, schemas, searchesEverySchema),
  ]);
  const outcomes: DefinitionOutcome[] = [];
  yield {
    text: mapped.text,
    searchPath: schemas.pathOf(searchesEverySchema ? [everySchema] : defaultPath),
    copyData: data.map(({ value }) => value),
    report: (outcome) => outcomes.push(outcome),
  };
  if (roles && !schemas.registry.addPrefix && mayUseSchemas(sql)) yield* learnSchemas(schemas, roles.owner);
  const outcome = assertDefined(outcomes[0], 'outcome of the definition');
  const { failure } = outcome;
  const restored = failure && target.normalizeFailure(mapped.restore(failure));
  const error = toDefinitionError(schemas.database, sql, { ...outcome, failure: restored });
  const limit = failure && findLimit(failure, schemas);
  return {
    error: error && limit ? new DefinitionFailed(error.database, limit, error.statement) : error,
    missesName: failure !== null && undefinedNameCodes.includes(failure.code),
  };
}

/** The simulator's limit that caused a failure, if one did. */
function findLimit(failure: SqlFailure, schemas: SchemaMap): DefinitionProblem | null {
  const unsupported = readRefusedCall(failure);
  if (unsupported) return { kind: 'refused', unsupported };
  const schema = findMissedSchema(failure, schemas);
  return schema === null ? null : { kind: 'renamed-schema', schema };
}
