// Finds the solutions that the teacher has yet to grade.

import type { ClassFiles, SubmittedSolution } from './class-files.ts';
import type { Grade } from './current-grades.ts';
import type { GradeReport } from './grade-reports.ts';
import { splitPath } from './moodle-participant.ts';
import { findNamedChallenges } from './path-names.ts';

/**
 * Returns the solutions on the disk that have no grade, and those that a report left for another challenge. A
 * handwritten one gets the challenge that its path names.
 */
export function findUngraded(
  { solutions }: ClassFiles,
  reports: readonly GradeReport[],
  grades: readonly Grade[],
  challengeIds: readonly string[],
): SubmittedSolution[] {
  const seen = new PathSet();
  for (const { file } of grades) seen.add(file);
  const ungraded: SubmittedSolution[] = [];
  const withoutChallenge = reports
    .flatMap(({ grades: reported, unassigned = [] }) => [...reported.map(({ file }) => file), ...unassigned])
    .map((file) => ({ file, challenge: null }));
  const candidates = [...solutions, ...reports.flatMap((report) => report.otherSolutions), ...withoutChallenge];
  for (const { file, challenge } of candidates) {
    if (seen.has(file)) continue;
    seen.add(file);
    const [named = null, other] = findNamedChallenges(splitPath(file), challengeIds);
    ungraded.push({ file, challenge: challenge ?? (other === undefined ? named : null) });
  }
  return ungraded;
}

/** A report may spell a path from another working directory, so two paths are equal if one ends with the other. */
class PathSet {
  private readonly paths = new Set<string>();
  private readonly endings = new Set<string>();

  add(file: string): void {
    const endings = listEndings(file);
    this.paths.add(endings[0] ?? '');
    for (const ending of endings) this.endings.add(ending);
  }

  has(file: string): boolean {
    const endings = listEndings(file);
    return this.endings.has(endings[0] ?? '') || endings.some((ending) => this.paths.has(ending));
  }
}

/** The whole path comes first. A file's name alone says nothing about its folder. */
function listEndings(file: string): string[] {
  const parts = splitPath(file.normalize('NFC')).filter((part) => part !== '..');
  return Array.from({ length: Math.max(1, parts.length - 1) }, (_, start) => parts.slice(start).join('/'));
}
