import type { LimitOptions } from '../../../app/limits.js';
import type { TableChoice } from '../../../report/story/look.js';

/** The options of `run`, as the command line gives them. */
export interface RunFlags extends LimitOptions {
  readonly variant?: string;
  readonly format: 'text' | 'json';
  readonly tables: TableChoice;
  /** A number, a name or `all`. */
  readonly branch?: string;
  readonly sql?: boolean;
  readonly payloads?: boolean;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly lang?: string;
  readonly out?: string;
  readonly postgres?: string;
  readonly replay?: string;
  readonly predict?: boolean;
  readonly step?: boolean;
  /** Questions are asked line by line. */
  readonly plain?: boolean;
  /** Where the answers go, as JSON. */
  readonly answers?: string;
}
