import type { Language } from '../../common/model/text.js';
import type { Run } from '../engine/run.js';
import type { Scenario } from '../scenario/scenario.js';

/** The input of the renderers: a scenario and one run per branch. */
export interface Report {
  readonly scenario: Scenario;
  readonly runs: readonly Run[];
  readonly options: ReportOptions;
}

/** The run options that affect the report. */
export interface ReportOptions {
  /** The lesson id or file path that the user typed. */
  readonly target: string;
  readonly variant: string | null;
  readonly lang: Language;
  /** The server's version, such as `PostgreSQL 18.4`. Null or absent for the embedded PostgreSQL. */
  readonly server?: string | null;
}
