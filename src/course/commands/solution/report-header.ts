import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { computeChallengeVersion } from '../../challenge/challenge-version.ts';

/** The keys that every JSON report of `--solution` has after `format`. */
export interface ReportHeader {
  readonly version: 1;
  readonly challenge: string;
  readonly challengeVersion: string;
  readonly gradedAt: string;
}

/** Call it before grading, during which the author may edit a file that the challenge names. */
export function createReportHeader(loaded: LoadedScenario): ReportHeader {
  return {
    version: 1,
    challenge: loaded.scenario.id,
    challengeVersion: computeChallengeVersion(loaded),
    gradedAt: new Date().toISOString(),
  };
}
