import { readdirSync } from 'node:fs';
import type { Rule } from './rules/lab.ts';

/** The codes of all rules that have rows in `test/support/kafka/rules`. */
export async function rulesWithRows(): Promise<string[]> {
  const files = readdirSync(new URL('./rules/', import.meta.url)).map((file) => file.replace(/\.ts$/, ''));
  const modules = await Promise.all(files.map((file): Promise<object> => import(`./rules/${file}.ts`)));
  const rows = modules.flatMap((module) => Object.entries(module).filter(([name]) => name.endsWith('Rules')));
  return [...new Set(rows.flatMap(([, rules]) => (rules as readonly Rule[]).map(({ rule }) => rule)))].sort();
}
