import type { Separator } from '../../common/text/csv.ts';
import type { LimitOptions } from '../../servers/postgres/limit-options.ts';
import type { TableChoice } from '../report/formatter.ts';
import type { ProgramFlags } from './external-handler/program-options.ts';

export const RUN_FORMATS = ['text', 'json', 'html', 'svg', 'mermaid', 'markdown', 'csv'] as const;

/** The options that would change what `--solution` grades, or that its report does not support. */
export const solutionConflicts = [
  'variant',
  'program',
  'postgres',
  'replay',
  'branch',
  'step',
  'answers',
  'predict',
  'tables',
  'sql',
  'payloads',
];

export interface RunFlags extends LimitOptions, ProgramFlags {
  /** The last `--variant`. */
  readonly variant?: string;
  /** Every `--variant`, for `--format html`. */
  readonly variants?: readonly string[];
  readonly format: (typeof RUN_FORMATS)[number];
  readonly tables: TableChoice;
  /** A number, a name or `all`. */
  readonly branch?: string;
  readonly sql?: boolean;
  readonly payloads?: boolean;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly lang?: string;
  readonly out?: string;
  readonly force?: boolean;
  readonly postgres?: string;
  readonly replay?: string;
  readonly predict?: boolean;
  readonly step?: boolean;
  /** Use line-based prompts instead of menus. */
  readonly plain?: boolean;
  /** The JSON file to write the quiz answers to. */
  readonly answers?: string;
  /** A file, a folder or a pattern with challenge solutions to grade. */
  readonly solution?: string;
  /** The other paths, if the shell expanded the pattern. */
  readonly moreSolutions?: readonly string[];
  /** In milliseconds. */
  readonly solutionTimeout?: number;
  readonly separator?: Separator;
  /** As typed, because only the challenge knows its range. */
  readonly hint?: string;
  readonly save?: string;
  readonly course?: string;
  /** False with `--no-progress`. */
  readonly progress?: boolean;
}

/** Whether the flags request a report, in which case a challenge runs as an ordinary scenario. */
export function asksForReport(flags: RunFlags): boolean {
  const { format, tables, variant, branch, sql, payloads, out, postgres, replay, predict, step, program } = flags;
  const reportFlags = [variant, branch, sql, payloads, out, postgres, replay, predict, step, program];
  return format !== 'text' || tables !== 'changed' || reportFlags.some((flag) => flag !== undefined);
}

/** Returns a given option that only the grading of a class supports, or null. */
export function findClassOnlyOption({ format, separator, solutionTimeout }: RunFlags): string | null {
  if (format === 'csv') return '--format csv';
  if (separator !== undefined) return '--separator';
  return solutionTimeout === undefined ? null : '--solution-timeout';
}

/**
 * Separates the scenario from the extra paths of a pattern that the shell expanded. The scenario is the first operand,
 * unless `--solution` comes before all of them.
 */
export function splitOperands(operands: readonly string[], args: readonly string[]) {
  const [first, ...rest] = operands;
  const solutionIndex = args.findIndex((arg) => /^--solution(?:=|$)/.test(arg));
  const isScenarioLast = solutionIndex < args.indexOf(first ?? '');
  if (isScenarioLast) return { scenario: operands.at(-1), moreSolutions: operands.slice(0, -1), isScenarioLast };
  return { scenario: first, moreSolutions: rest, isScenarioLast };
}
