import { migrationProblems } from './texts.ts';
import { InvalidMigration, padNumbers, sortBy } from './tool.ts';

/**
 * Orders files by their version, which is the leading number by default.
 * @throws InvalidMigration if two files have the same version.
 */
export function sortByVersion(tool: string, paths: readonly string[], versionOf = readLeadingNumber): string[] {
  const pathsByVersion = new Map<string, string>();
  for (const path of paths) {
    const other = pathsByVersion.get(versionOf(path));
    if (other !== undefined) throw new InvalidMigration(migrationProblems.sameVersion(tool, other), { path });
    pathsByVersion.set(versionOf(path), path);
  }
  return sortBy(paths, versionOf);
}

/** The result sorts as the number does. It is empty if the name does not start with a number. */
export function readLeadingNumber(path: string): string {
  return padNumbers(/^\d*/.exec(path)?.[0] ?? '');
}
