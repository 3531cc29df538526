import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { platform } from '#platform';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { simulatorMessages } from '../messages/simulator-messages.ts';

/** The JSON Schema of the scenario language. The build generates it from the grammar. */
export const schemaFile = platform.files.packagePath('dist/scenario.schema.json');

const packageRoot = platform.files.packagePath('.');
const schemaInPackage = join('dist', 'scenario.schema.json');
export const schemaCopyName = 'inbox-sim.schema.json';

/** Where an editor finds the schema. */
export interface SchemaLocation {
  /** Relative to the scenario's folder and separated by `/`, so that it works on any machine. */
  readonly reference: string;
  /** The path that the caller must copy the schema to; null if no copy is needed. */
  readonly copyTo: string | null;
}

/**
 * Prefers the schema of the package installed in the enclosing project, because it follows upgrades. Falls back to a
 * copy in `folder`.
 * @throws UsageError if an unrelated file has the copy's name.
 */
export function locateSchema(folder: string): SchemaLocation {
  const realFolder = realpathSync(folder);
  for (let ancestor = realFolder; ; ancestor = dirname(ancestor)) {
    const packageFolder =
      ancestor === realpathSync(packageRoot) ? ancestor : join(ancestor, 'node_modules', 'inbox-sim');
    const schema = join(packageFolder, schemaInPackage);
    if (existsSync(schema)) return { reference: toReference(relative(realFolder, schema)), copyTo: null };
    if (dirname(ancestor) === ancestor) break;
  }
  const copy = join(realFolder, schemaCopyName);
  if (!existsSync(copy)) return { reference: `./${schemaCopyName}`, copyTo: copy };
  const currentSchema = readFileSync(schemaFile, 'utf8');
  const existingCopy = readFileSync(copy, 'utf8');
  if (existingCopy === currentSchema) return { reference: `./${schemaCopyName}`, copyTo: null };
  // Every version of the schema has this title.
  if (!existingCopy.includes('"title": "A scenario of inbox-sim"')) {
    throw new UsageError(simulatorMessages().schemaNameTaken(escapeControlChars(join(folder, schemaCopyName))));
  }
  return { reference: `./${schemaCopyName}`, copyTo: copy };
}

function toReference(path: string): string {
  const parts = path.split(sep);
  return (parts[0] === '..' ? parts : ['.', ...parts]).join('/');
}
