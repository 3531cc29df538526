import type { Part } from './parts.mjs';

export interface PartResult {
  readonly part: Part;
  readonly exitCode: number | string;
  readonly seconds: number;
  /** The `testResults` of vitest's JSON report. */
  readonly files?: readonly object[];
  readonly durations?: readonly { readonly name: string; readonly seconds: number }[];
}

export function summarize(results: readonly PartResult[]): { lines: string[]; isPassed: boolean };
