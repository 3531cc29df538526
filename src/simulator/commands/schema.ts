import { readFileSync } from 'node:fs';
import { platform } from '#platform';
import { standardOutput } from '../../terminal/output.ts';

/** Writes the JSON Schema of scenarios, service files or courses. The build generates them from their grammars. */
export async function schema(kind: 'scenario' | 'service' | 'course'): Promise<number> {
  const output = standardOutput(process.stdout);
  output.write(readFileSync(platform.files.packagePath(`dist/${kind}.schema.json`), 'utf8'));
  await output.finish();
  return 0;
}
