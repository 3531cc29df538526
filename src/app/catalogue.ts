import { platform } from '#platform';
import type { CatalogueEntry } from '../simulator/course/course.js';

const { files } = platform;

let entries: readonly CatalogueEntry[] | null = null;

/** The lessons and the challenges, from the index that the build writes. */
export function catalogue(): readonly CatalogueEntry[] {
  if (entries) return entries;
  const json = new TextDecoder().decode(files.read(files.packagePath('dist/scenarios.json')));
  entries = JSON.parse(json) as readonly CatalogueEntry[];
  return entries;
}

/** Returns the path of a bundled lesson or challenge, relative to the package root. */
export function bundledPath({ id, challenge }: Pick<CatalogueEntry, 'id' | 'challenge'>): string {
  return `scenarios/${challenge ? 'challenges/' : ''}${id}.yaml`;
}
