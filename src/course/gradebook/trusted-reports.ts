// Tells the teacher's reports from those that students handed in. Reports are not signed, so only their place counts.

import type { ClassFiles } from './class-files.ts';
import type { GradeReport } from './grade-reports.ts';
import { splitPath } from './moodle-participant.ts';
import type { PathNames } from './path-names.ts';
import { StudentFolders } from './student-folders.ts';

/**
 * Returns the reports that are neither in a student's folder, nor beside a student's file. The paths in a report reveal
 * more such folders. A student can forge those paths, so the reports that are nearest to the top are read first.
 */
export function findTrustedReports(files: ClassFiles, names: PathNames): GradeReport[] {
  const sharedFolders = new Set([...files.results, ...files.solutions].map(({ file }) => folderOf(file)));
  const selectOutside = (reports: readonly GradeReport[], evidence: readonly GradeReport[]) => {
    if (reports.length === 0) return [];
    const studentFolders = new StudentFolders(files, evidence, names);
    return reports.filter(({ file }) => !studentFolders.isSubmitted(file));
  };
  const apart = files.reports.filter(({ file }) => !sharedFolders.has(folderOf(file)));
  const byDepth = Map.groupBy(selectOutside(apart, []), ({ file }) => splitPath(file).length);
  let trusted: GradeReport[] = [];
  for (const [, reports] of [...byDepth].sort(([one], [other]) => one - other)) {
    const candidates = [...trusted, ...(trusted.length > 0 ? selectOutside(reports, trusted) : reports)];
    if (candidates.length > trusted.length) trusted = selectOutside(candidates, candidates);
  }
  return trusted;
}

function folderOf(file: string): string {
  return splitPath(file).slice(0, -1).join('/');
}
