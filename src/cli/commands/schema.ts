import { readFileSync } from 'node:fs';
import { standardOutput } from '../output.js';

/** Writes the JSON Schema of scenarios or of service files. The build generates both from their grammars. */
export async function schema(kind: 'scenario' | 'service'): Promise<number> {
  const output = standardOutput(process.stdout);
  output.write(readFileSync(new URL(`../../${kind}.schema.json`, import.meta.url), 'utf8'));
  await output.finish();
  return 0;
}
