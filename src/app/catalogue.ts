import { platform } from '#platform';
import type { CatalogueEntry } from '../course/course.js';

const { files } = platform;

let entries: readonly CatalogueEntry[] | null = null;

/** The lessons, from the index that the build writes. */
export function catalogue(): readonly CatalogueEntry[] {
  if (entries) return entries;
  const json = new TextDecoder().decode(files.read(files.packagePath('dist/scenarios.json')));
  entries = JSON.parse(json) as readonly CatalogueEntry[];
  return entries;
}
