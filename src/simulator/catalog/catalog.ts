import { platform } from '#platform';
import type { CatalogEntry } from './course.ts';

const { files } = platform;

let entries: readonly CatalogEntry[] | null = null;

/** The lessons and the challenges, from the index that the build writes. */
export function catalog(): readonly CatalogEntry[] {
  if (entries) return entries;
  const json = new TextDecoder().decode(files.read(files.packagePath('dist/scenarios.json')));
  entries = JSON.parse(json) as readonly CatalogEntry[];
  return entries;
}

/** Returns the path of a bundled lesson or challenge, relative to the package root. */
export function bundledPath({ id, challenge }: Pick<CatalogEntry, 'id' | 'challenge'>): string {
  return `scenarios/${challenge ? 'challenges/' : ''}${id}.yaml`;
}
