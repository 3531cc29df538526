import type { Language } from '../../../common/model/text.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { computeChallengeVersion } from '../../challenge/challenge-version.ts';

/** The keys that every JSON report of `--solution` has after `format`. */
export interface ReportHeader {
  readonly version: 1;
  readonly challenge: string;
  readonly challengeVersion: string;
  readonly gradedAt: string;
  /** The language of the report's sentences. */
  readonly language: Language;
}

/** Call it before grading, during which the author may edit a file that the challenge names. */
export function createReportHeader(loaded: LoadedScenario): ReportHeader {
  return {
    version: 1,
    challenge: loaded.scenario.id,
    challengeVersion: computeChallengeVersion(loaded),
    gradedAt: new Date().toISOString(),
    language: loaded.lang,
  };
}
