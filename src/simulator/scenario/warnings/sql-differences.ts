// Warns about SQL whose result may differ from that on the user's own server.

import type { Span } from '../../../common/model/diagnostic.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { findExposureInDefinition, findExposureInSession } from '../../../servers/postgres/schemas/exposures.ts';
import { SchemaMap, SchemaRegistry } from '../../../servers/postgres/schemas/schema-map.ts';
import { listCommands } from '../../../servers/postgres/sql/commands.ts';
import { findRoleEffect } from '../../../servers/postgres/sql/ignored-roles.ts';
import { createWordFilter } from '../../../servers/postgres/sql/phrases.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { locateInFiles } from '../link/schema-source.ts';
import type { Scenario } from '../scenario.ts';
import type { SchemaSource } from '../setup.ts';
import { findReplicaDifference } from './replica-differences.ts';
import { findReplicationView } from './replication-views.ts';

/** Quick filters, which spare most scenarios the lexer. */
const mayUseRoles = createWordFilter('*policy* current_user session_user current_role search_path');
const mayShowNames = createWordFilter('*pg_* *schema* search_path *reg* format_type current_database current_catalog');

interface CustomSchema {
  readonly source: SchemaSource & { readonly kind: 'custom' };
  readonly schemas: SchemaMap;
  /** The value of the key `schema`. */
  readonly span: Span;
}

/** `isOnUsersServer` stands for `--postgres URL`, where even a scenario's only database has renamed schemas. */
export function warnOfSqlDifferences(
  scenario: Scenario,
  parsed: ParsedScenario,
  reader: Reader,
  isOnUsersServer: boolean,
): void {
  const registry = new SchemaRegistry(['inbox_sim']);
  const keepsNames = scenario.databases.length === 1 && !isOnUsersServer;
  const customSchemas = scenario.databases.flatMap(({ name, schema: source, replica }): CustomSchema[] => {
    const span = parsed.databases?.find((database) => database.name.value === name)?.value.schema?.span;
    if (source.kind !== 'custom' || replica || !span) return [];
    return [{ source, span, schemas: new SchemaMap(name, source.sql, registry, keepsNames) }];
  });
  warnOfIgnoredRole(customSchemas, scenario, reader);
  warnOfReplicaDifferences(customSchemas, scenario, reader);
  warnOfReplicationViews(customSchemas, scenario, reader);
  for (const schema of customSchemas) {
    const exposure = mayShowNames(schema.source.sql) ? findExposureInDefinition(schema.schemas) : null;
    if (!exposure) continue;
    const { span, ...place } = locate(schema, exposure, reader);
    reader.report('server-difference', span, { why: exposure.why, word: exposure.word, ...place });
  }
  const databases = customSchemas.map(({ schemas }) => schemas);
  // A statement's database is not known here, so the one with the most schemas stands for all.
  const [largest = new SchemaMap('', '', registry, keepsNames)] = databases.toSorted(
    (one, other) => other.realNames.size - one.realNames.size,
  );
  for (const text of reader.sqlTexts) {
    const exposure = mayShowNames(text.value)
      ? findExposureInSession(listCommands(text.value), largest, databases)
      : null;
    if (exposure)
      reader.report('server-difference', reader.spanWithin(text, exposure), { why: exposure.why, word: exposure.word });
  }
}

/** Warns once, about the first object that the scenario may reach. */
function warnOfIgnoredRole(customSchemas: readonly CustomSchema[], { processes }: Scenario, reader: Reader): void {
  for (const schema of customSchemas.filter(({ source }) => mayUseRoles(source.sql))) {
    const { commands, database } = schema.schemas;
    const sessionWords = reader.sqlTexts.flatMap(({ value }) => value.toLowerCase().split(/[^\p{L}\d_$]+/u));
    // Functions, triggers and views reach other objects.
    const reaching = commands.filter(
      ({ kind, tokens }) => kind !== 'statement' || tokens.some(({ value }) => value === 'trigger' || value === 'view'),
    );
    const usedWords = new Set([...sessionWords, ...reaching.flatMap(({ tokens }) => tokens.map(({ value }) => value))]);
    const hasOtherSql = processes.some((process) => process.database === database && process.codeLines.length === 0);
    const isUsed = (name: string) => hasOtherSql || usedWords.has(name) || usedWords.has(name.toLowerCase());
    const effect = findRoleEffect(commands, database, isUsed);
    if (!effect) continue;
    const { span, ...place } = locate(schema, effect, reader);
    reader.report('ignored-role', span, { what: effect.kind, name: effect.name, ...place });
    return;
  }
}

function warnOfReplicaDifferences(
  customSchemas: readonly CustomSchema[],
  { databases }: Scenario,
  reader: Reader,
): void {
  const primaries = databases.flatMap(({ replica }) => replica?.of ?? []);
  if (primaries.length === 0) return;
  for (const schema of customSchemas.filter(({ schemas }) => primaries.includes(schemas.database))) {
    const difference = findReplicaDifference(schema.source.sql);
    if (difference) reader.report('simplified', locate(schema, difference, reader).span, { why: difference.why });
  }
  for (const text of reader.sqlTexts) {
    const difference = findReplicaDifference(text.value);
    if (difference) reader.report('simplified', reader.spanWithin(text, difference), { why: difference.why });
  }
}

function warnOfReplicationViews(customSchemas: readonly CustomSchema[], scenario: Scenario, reader: Reader): void {
  for (const schema of customSchemas) {
    const view = findReplicationView(schema.source.sql, scenario);
    if (view) reader.report('simplified', locate(schema, view, reader).span, { why: view.why });
  }
  for (const text of reader.sqlTexts) {
    const view = findReplicationView(text.value, scenario);
    if (view) reader.report('simplified', reader.spanWithin(text, view), { why: view.why });
  }
}

function locate({ source, span }: CustomSchema, piece: Span, reader: Reader): { span: Span; file?: string } {
  const file = locateInFiles(source, piece.start);
  const text: Located<string> = { value: source.sql, span };
  return file === null ? { span: reader.spanWithin(text, piece) } : { span, file };
}
