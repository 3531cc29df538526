import type { LimitOptions } from '../../../servers/postgres/limit-options.ts';
import type { ProgramFlags } from '../external-handler/program-options.ts';

export interface CompareFlags extends LimitOptions, ProgramFlags {
  readonly format: 'text' | 'json';
  readonly lang?: string;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly out?: string;
  readonly force?: boolean;
  readonly postgres?: string;
}
