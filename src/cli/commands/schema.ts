import { readFileSync } from 'node:fs';
import { standardOutput } from '../output.js';
import { schemaFile } from '../schema-location.js';

/** Writes the JSON Schema of the scenario language. */
export async function schema(): Promise<number> {
  const output = standardOutput(process.stdout);
  output.write(readFileSync(schemaFile, 'utf8'));
  await output.finish();
  return 0;
}
