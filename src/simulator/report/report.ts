import type { Language } from '../../common/model/text.ts';
import type { Run } from '../engine/run.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** The input of the renderers: a scenario and one run per branch. */
export interface Report {
  readonly scenario: Scenario;
  readonly runs: readonly Run[];
  readonly options: ReportOptions;
  /** For an experiment, the runs of the scenario as written. */
  readonly writtenRuns?: readonly Run[] | undefined;
}

/** The run options that affect the report. */
export interface ReportOptions {
  /** The lesson id or file path that the user typed. */
  readonly target: string;
  readonly variant: string | null;
  readonly lang: Language;
  /** The server's version, such as `PostgreSQL 18.4`. Null or absent for the embedded PostgreSQL. */
  readonly server?: string | null;
  /** Set to report an undeclared variant as a failed test, as stored output does. */
  readonly keepsExpectations?: true;
}
