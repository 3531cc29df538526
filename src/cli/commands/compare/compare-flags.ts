import type { LimitOptions } from '../../../app/limits.js';

export interface CompareFlags extends LimitOptions {
  readonly format: 'text' | 'json';
  readonly lang?: string;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly out?: string;
  readonly postgres?: string;
}
