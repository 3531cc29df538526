import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { parseDuration } from '../../../common/base/time.ts';
import type { LimitOptions } from '../../../servers/postgres/limit-options.ts';
import { parseInteger } from '../../../terminal/flag-parsers.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import { type ReporterName, SUITE_REPORTERS } from '../../report/reporters/reporter.ts';
import type { ProgramFlags } from '../external-handler/program-options.ts';

export interface TestFlags extends LimitOptions, ProgramFlags {
  /** The arguments as the user typed them. */
  readonly paths?: readonly string[];
  readonly snapshots?: boolean;
  readonly update?: boolean;
  readonly prune?: boolean;
  readonly filter?: RegExp;
  readonly variant?: string;
  readonly fullDiff?: boolean;
  readonly mutants?: boolean;
  readonly budget?: MutantBudget;
  readonly bail?: boolean;
  readonly repeat: number;
  readonly workers: number;
  readonly list?: boolean;
  readonly watch?: boolean;
  readonly reporter?: readonly ReporterTarget[];
  readonly force?: boolean;
  readonly lang?: string;
  readonly postgres?: string;
  readonly course?: string;
}

export interface ReporterTarget {
  readonly reporter: ReporterName;
  /** Null for the standard output. */
  readonly file: string | null;
}

/** For each challenge. */
export type MutantBudget = { readonly count: number } | { readonly milliseconds: number };

export const defaultMutantCount = 50;
const maxMutantMilliseconds = 24 * 60 * 60 * 1000;
const maxRepetitions = 1000;
const maxWorkers = 16;

/** Parses `name` or `name:FILE`. The flag is repeatable. @throws InvalidArgumentError */
export function parseReporter(text: string, previous: readonly ReporterTarget[] = []): readonly ReporterTarget[] {
  const colonIndex = text.indexOf(':');
  const name = colonIndex < 0 ? text : text.slice(0, colonIndex);
  const file = colonIndex < 0 ? null : text.slice(colonIndex + 1);
  const reporter = SUITE_REPORTERS.find((reporter) => reporter === name);
  if (!reporter || file === '') {
    throw new InvalidArgumentError(cliMessages().usage.reporter(SUITE_REPORTERS.join(', ')));
  }
  const targets = [...previous, { reporter, file }];
  const stdoutReporters = targets.filter((target) => target.file === null).map((target) => target.reporter);
  // `default` and `github` print independent lines and can share stdout. Each of the others prints one document.
  const documentReporter = stdoutReporters.find((reporter) => reporter !== 'default' && reporter !== 'github');
  if (documentReporter && stdoutReporters.length > 1) {
    throw new InvalidArgumentError(cliMessages().usage.reportersShareStdout(stdoutReporters, documentReporter));
  }
  if (file !== null && previous.some((target) => target.file !== null && resolve(target.file) === resolve(file))) {
    throw new InvalidArgumentError(cliMessages().usage.reportersShareFile);
  }
  return targets;
}

/** @throws InvalidArgumentError */
export function parseFilter(text: string): RegExp {
  try {
    return new RegExp(text, 'i');
  } catch (error) {
    throw new InvalidArgumentError(cliMessages().usage.regularExpression((error as Error).message));
  }
}

/** @throws InvalidArgumentError */
export function parseMutantBudget(text: string): MutantBudget {
  if (/^[1-9]\d{0,8}$/.test(text)) return { count: Number(text) };
  const milliseconds = parseDuration(text);
  if (milliseconds && milliseconds <= maxMutantMilliseconds) return { milliseconds };
  throw new InvalidArgumentError(cliMessages().usage.mutantBudget);
}

/** @throws InvalidArgumentError */
export function parseRepeat(text: string): number {
  return parseInteger(text, [1, maxRepetitions]);
}

/** @throws InvalidArgumentError */
export function parseWorkers(text: string): number {
  return parseInteger(text, [1, maxWorkers]);
}
