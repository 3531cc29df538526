import { CASE_STATUSES, type CaseStatus } from '../../../common/model/case-status.ts';
import type { CaseResult, Finding } from './result.ts';

/** Reports a suite as it runs. Each method returns the next text to print. */
export interface SuiteReporter {
  /** Called once at the start. `planned` is the number of test cases. */
  begin(planned: number): string;
  /** Called for each finished case, in suite order even if cases run concurrently. */
  caseEnded(result: CaseResult): string;
  end(summary: SuiteSummary): string;
}

/** A case that has neither passed nor failed, and needs a warning. */
export interface SkippedCase extends Pick<CaseResult, 'name' | 'file'> {
  readonly code: string;
  /** One line, optionally followed by details. */
  readonly text: string;
}

export interface SuiteSummary {
  readonly results: readonly CaseResult[];
  /** Cases skipped because the suite ended early; `endedBy` says why. */
  readonly notRun: readonly Pick<CaseResult, 'name' | 'file'>[];
  /** Part of the JSON output. `obstacle` is a setup error in `verify`. */
  readonly endedBy: 'interrupted' | 'bail' | 'no-start' | 'not-written' | 'obstacle' | null;
  /** Used only by `verify`. Skipped cases count as planned, but are not in `results`. */
  readonly skipped?: readonly SkippedCase[];
  /** Used only by `verify`: what each input did in the baseline. */
  readonly inputs?: readonly { readonly name: string }[];
  /** Snapshot files that belong to no scenario. */
  readonly obsolete: readonly string[];
  /** Whether the obsolete files were removed. */
  readonly pruned: boolean;
  /** The shell command that removes the obsolete files; absent if none are left. */
  readonly pruneCommand?: string;
}

export const SUITE_REPORTERS = ['default', 'junit', 'tap', 'github', 'json'] as const;
export type ReporterName = (typeof SUITE_REPORTERS)[number];

export function statusCounts(results: readonly CaseResult[]): Record<CaseStatus, number> {
  const counts = Object.fromEntries(CASE_STATUSES.map((status) => [status, 0])) as Record<CaseStatus, number>;
  for (const { status } of results) counts[status]++;
  return counts;
}

/** The most severe status; `passed` if there are no results. */
export function worstStatus(results: readonly CaseResult[]): CaseStatus {
  return CASE_STATUSES.find((status) => results.some((result) => result.status === status)) ?? 'passed';
}

/** The obsolete snapshots that are not already reported as failed cases. */
export function listObsoleteNotes({ obsolete, results }: SuiteSummary): string[] {
  const reported = new Set(results.map(({ file }) => file));
  return obsolete.filter((name) => !reported.has(name));
}

/** Sums the case durations. With several workers, the sum exceeds the elapsed time. */
export function totalDurationMs(results: readonly CaseResult[]): number {
  return results.reduce((sum, { durationMs = 0 }) => sum + durationMs, 0);
}

/** Whether the finding never affects the status, and every reporter shows it even for a passed case. */
export function isAdvisory({ code }: Finding): boolean {
  return code === 'warning' || code === 'mutant' || code === 'mutant-totals';
}
