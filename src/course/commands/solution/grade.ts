import type { Language } from '../../../common/model/text.ts';
import type { InvalidSolution, SolutionError } from '../../challenge/solution-file.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import type { Culprit } from '../../messages/challenge-culprit.ts';

/** The result of a solution that could run. */
export interface Grade {
  readonly result: 'won' | 'lost' | 'undecided';
  /** The keys that this result adds to the JSON document. */
  readonly details: GradeDetails;
  readonly hints?: readonly SolutionError[];
  /** Adds the text report to the screen. */
  show(): Promise<void> | void;
  /** Builds the scenario for `--save`. Absent if no run violated an invariant. */
  toScenario?(): Promise<{ readonly text: string; readonly branch: string | null } | null>;
  /** Looks for the faulty line, which takes about as long as a win. Absent unless a fix challenge was lost. */
  findCulprit?(): Promise<CulpritReport>;
}

export interface CulpritReport {
  readonly record: CulpritRecord | null;
  /** Without a culprit, one thing that the solution lacks. */
  readonly missing: string | null;
  readonly lines: readonly string[];
  /** How to see the run of a loss that has no explanation. */
  renderCommands(solutionPath: string | null): readonly string[];
}

/** The key `culprit` of the JSON document. */
export interface CulpritRecord extends Pick<Culprit, 'edit' | 'correctedLine'> {
  /** Such as `code.billing`. */
  readonly part: string;
  /** The line in the file; null if the part is not there, or not written line by line. */
  readonly line: number | null;
  readonly lineInPart: number;
  readonly text: string;
  readonly clause: string | null;
}

interface GradeDetails {
  readonly message: string;
  readonly reason?: string;
  readonly warning?: string | null;
  readonly [key: string]: unknown;
}

export type GradeOrErrors = Grade | InvalidSolution;

/** A solution's result as plain data, with the keys of the JSON document. */
export interface GradeRecord extends GradeDetails {
  /** The path of the file. */
  readonly solution: string;
  readonly result: Grade['result'] | 'error';
  readonly errors?: readonly SolutionError[];
  readonly hints?: readonly SolutionError[];
}

export function toGradeRecord(grade: GradeOrErrors, solution: string, lang: Language): GradeRecord {
  const hints = grade.hints?.length ? { hints: grade.hints.map(withoutDetails) } : {};
  if (!('errors' in grade)) return { solution, result: grade.result, ...grade.details, ...hints };
  const { errors, savedFor } = grade;
  return {
    solution,
    result: 'error',
    message: solutionMessages.cannotRun[lang],
    errors: errors.map(withoutDetails),
    ...hints,
    ...(savedFor && { savedFor }),
  };
}

function withoutDetails({ line, message }: SolutionError): SolutionError {
  return { line, message };
}
