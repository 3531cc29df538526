// What `results` found on the disk. Students choose the names and contents of everything inside their folders.

import type { Submission } from './class-results.ts';
import type { GradeReport } from './grade-reports.ts';

export interface SubmittedSolution {
  readonly file: string;
  /** The id that the file was saved for. Null for a handwritten one. */
  readonly challenge: string | null;
}

export interface ClassFiles {
  readonly results: readonly Submission[];
  readonly reports: readonly GradeReport[];
  readonly solutions: readonly SubmittedSolution[];
  /** Any other work, such as source code. A folder of which no file is listed ends with a slash. */
  readonly otherPaths: readonly string[];
}
