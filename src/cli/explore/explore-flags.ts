import { InvalidArgumentError } from 'commander';
import { parseDuration } from '../../common/base/time.ts';
import { SEARCH_FAULTS, type SearchFault } from '../../common/model/fault.ts';
import { type Budget, exploreBounds } from '../../explore/explore-defaults.ts';
import type { LimitOptions } from '../../servers/postgres/limit-options.ts';
import type { ProgramFlags } from '../../simulator/commands/external-handler/program-options.ts';
import { parseInteger } from '../../terminal/flag-parsers.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';

export interface ExploreFlags extends Omit<LimitOptions, 'scenarioTimeout'>, ProgramFlags {
  readonly postgres?: string;
  readonly quick?: boolean;
  readonly thorough?: boolean;
  readonly depth?: number;
  readonly workers?: number;
  readonly variant?: string;
  readonly against?: string;
  readonly branch?: string;
  readonly faults?: readonly SearchFault[];
  readonly maxFaults?: number;
  readonly crashes?: number;
  readonly processes: number;
  readonly budget?: Budget;
  readonly sample?: number;
  readonly seed: number;
  readonly save?: string;
  readonly format: 'text' | 'json' | 'markdown';
  readonly lang?: string;
  /** False with `--no-pager`. */
  readonly pager: boolean;
  readonly out?: string;
  readonly force?: boolean;
}

/** @throws InvalidArgumentError */
export function parseProcesses(text: string): number {
  return parseInteger(text, exploreBounds.processes);
}

/** @throws InvalidArgumentError */
export function parseFaults(text: string): readonly SearchFault[] {
  if (text === 'all') return SEARCH_FAULTS;
  if (text === 'none') return [];
  const names = text.split(',').map((name) => name.trim());
  const knownKinds = SEARCH_FAULTS.filter((kind) => names.includes(kind));
  if (knownKinds.length === names.length) return knownKinds;
  throw new InvalidArgumentError(cliMessages().usage.faults(SEARCH_FAULTS.join(', ')));
}

/** @throws InvalidArgumentError */
export function parseBudget(text: string): Budget {
  const isScheduleCount = /^[1-9]\d{0,8}$/.test(text);
  if (isScheduleCount) return { schedules: Number(text) };
  const milliseconds = parseDuration(text);
  if (milliseconds !== null && milliseconds > 0) return { milliseconds };
  throw new InvalidArgumentError(cliMessages().usage.budget);
}
