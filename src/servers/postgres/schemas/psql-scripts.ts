import { adaptDefinition } from '../sql/adapted-sql.ts';
import { listCommands } from '../sql/commands.ts';
import { splitExtensions } from '../sql/extensions.ts';
import { identifier, literal } from '../sql/quote.ts';
import { editDefinition } from './definition-edits.ts';
import type { QualifierEdit } from './qualifier-edits.ts';
import { SchemaMap, SchemaRegistry } from './schema-map.ts';
import { applyNameEdits } from './session-sql.ts';

/**
 * Converts the definitions of a scenario to scripts for an empty real database. The first database gets `public`, and
 * clients find all its tables by their bare names.
 */
export function toPsqlScripts(definitions: readonly (readonly [name: string, sql: string])[]): string[] {
  const registry = new SchemaRegistry(['public']);
  return definitions.map(([name, definition], index) => {
    const schemas = new SchemaMap(name, definition, registry);
    if (index === 0) schemas.realNames.set('public', 'public');
    const sql = adaptDefinition(definition);
    const hasExtensions = splitExtensions(sql).extensions.length > 0;
    // An extension stays in the schema that its statement names.
    const mayBeOfExtension = ({ names }: QualifierEdit) =>
      hasExtensions && names !== undefined && schemas.schemasWith(names[1].replace(/.*\./, '')).size === 0;
    const edits = editDefinition(listCommands(sql), schemas, true).filter((edit) => !mayBeOfExtension(edit));
    const setPath = `SET search_path = ${schemas.widen(schemas.searchPath)}`;
    const setup = index === 0 ? [setPath] : [`CREATE SCHEMA ${identifier(schemas.home)}`, setPath];
    if (index === 0 && schemas.realNames.size > 1) {
      const body = `BEGIN EXECUTE format('ALTER DATABASE %I %s', current_database(), ${literal(setPath)}); END`;
      setup.push(`DO ${literal(body)}`);
    }
    return [...setup, applyNameEdits(sql, edits).text].join('; ');
  });
}
