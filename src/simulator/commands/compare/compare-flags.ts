import type { LimitOptions } from '../../../servers/postgres/limit-options.js';
import type { ProgramFlags } from '../external-handler/program-options.js';

export interface CompareFlags extends LimitOptions, ProgramFlags {
  readonly format: 'text' | 'json';
  readonly lang?: string;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly out?: string;
  readonly force?: boolean;
  readonly postgres?: string;
}
