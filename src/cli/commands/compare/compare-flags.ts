import type { LimitOptions } from '../../../app/limits.js';

/** The options of `compare`, as the command line gives them. */
export interface CompareFlags extends LimitOptions {
  readonly format: 'text' | 'json';
  readonly lang?: string;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly out?: string;
  readonly postgres?: string;
}
