// A JavaScript function that replaces the code of a process. Only the caller of inbox-sim supplies one, so a scenario
// file can never load code. `src/javascript` runs it.

import type { Language, LocalText } from './text.ts';

/** A place in the user's source that sends an operation. */
export interface SourceSite {
  /** Such as `billing.ts:14`; null if the stack has no frame of the user or of a library. */
  readonly location: string | null;
  /** Such as `INSERT inbox`. */
  readonly label: string;
}

export function labelSite({ location, label }: SourceSite): string {
  return location ? `${location} ${label}` : label;
}

/** Something that a module has done, and because of which an assumption of the search matters. */
export type ModuleBehavior =
  | 'concurrent-operations'
  /** It fetched more than two records, so some ways to split them were not tried. */
  | 'large-batch'
  /** Its Kafka client still retried when a lasting fault reached its limit. */
  | 'outlasts-fault'
  /** It sent records without waiting for all in-sync replicas. */
  | 'acks-0'
  | 'acks-1'
  /** It turned `synchronous_commit` off. */
  | 'asynchronous-commit'
  /** It has listened, or taken a session lock. */
  | 'keeps-session'
  /** It has taken a session lock. */
  | 'holds-lock'
  | 'listens'
  | 'exits'
  /** Only an idle connection to Kafka has kept it running. */
  | 'exits-late'
  /** A timer other than those of kafkajs and of a pool. */
  | 'own-timer'
  /** Code other than kafkajs and pg has read the clock. */
  | 'reads-clock'
  | 'idle-timer'
  | 'long-timer';

/** An error that a module has written to its log. */
export interface LoggedError {
  readonly process: string;
  readonly location: string | null;
  readonly text: string;
  /** Whether its Kafka client wrote it. */
  readonly isFromClient: boolean;
  count: number;
}

export interface ProgramModule {
  /** The key under `processes`. */
  readonly name: string;
  /** Whether it is the main file of a service, and not a function. */
  readonly isEntry?: boolean;
  /** The SQL that it has sent so far, in any run. */
  readonly statements: ReadonlySet<string>;
  /** The sites that it has reached so far. The `codeLine` of an operation is a position in this list, from 1. */
  readonly sites: readonly SourceSite[];
  /** The writes in its source that no run has reached so far. */
  readonly unusedWrites: readonly SourceSite[];
  /** The errors that have crashed it in any run, by id; absent until the first one. */
  uncaughtErrors?: Map<string, UncaughtError>;
  /** The same for an entry, whose verdict they do not change. */
  crashWarnings?: Map<string, UncaughtError>;
  /** What it uses that the simulation ignores or was not tested with. The texts may contain the user's. */
  readonly warnings: readonly LocalText[];
  /**
   * Whether an early exit or a missing subscription is blamed on the setup. By default, it is in each run until the first
   * fault. A search sets `once`, which becomes `off` when one run without faults has passed those checks.
   */
  setupChecks?: 'once' | 'off';
  /** What its runs have shown so far. */
  readonly behaviors: ReadonlySet<ModuleBehavior>;
  /** Whether it has set a timer in any run. */
  readonly usesTimers: boolean;
  /** Whether it is a poller that has returned a function. */
  readonly polls: boolean;
  /** Whether one of its libraries has kept a client whose BEGIN failed. */
  readonly leaksAfterFailedBegin: boolean;
}

/** Such a process is not restarted at the end of a run, unless it is an entry whose Node process would have exited. */
export function isModulePoller({ program, module }: { readonly program: string; readonly module?: unknown }): boolean {
  return program === 'poller' && module !== undefined;
}

export function setSetupChecks(
  processes: readonly { readonly module?: ProgramModule | undefined }[],
  checks: NonNullable<ProgramModule['setupChecks']>,
): void {
  for (const { module } of processes) if (module) module.setupChecks = checks;
}

/** The number of different statements that the modules have sent so far. */
export function countStatements(processes: readonly { readonly module?: ProgramModule | undefined }[]): number {
  return processes.reduce((sum, { module }) => sum + (module?.statements.size ?? 0), 0);
}

export function isEntryConsumer(process: {
  readonly consumer: unknown;
  readonly module?: ProgramModule | undefined;
}): boolean {
  return process.consumer !== null && process.module?.isEntry === true;
}

/** Returns the module for a key under `processes`, or for an instance such as `billing-2`, if its program can run one. */
export type ModuleLookup = (process: string, program: string) => ProgramModule | undefined;

let lookUp: ModuleLookup = () => undefined;

/** Scenarios are generated and loaded again in many places, so the modules are ambient, like the current course. */
export function setModuleLookup(lookup: ModuleLookup): void {
  lookUp = lookup;
}

/** The scenarios that `work` loads get their inline code. Nothing else may load one meanwhile. */
export async function withoutModules<Result>(work: () => Promise<Result>): Promise<Result> {
  const previous = lookUp;
  lookUp = () => undefined;
  try {
    return await work();
  } finally {
    lookUp = previous;
  }
}

export function findModule(process: string, program: string): ProgramModule | undefined {
  return lookUp(process, program);
}

/** The schedule in which a search met an error. */
export interface FailedSchedule {
  readonly token: string;
  readonly faults: readonly string[];
}

/** An error in a module's code that ends a search. The search fills in `schedule`. */
export interface ReplayableError extends Error {
  schedule: FailedSchedule | null;
}

export function isReplayable(error: unknown): error is ReplayableError {
  return error instanceof Error && 'schedule' in error;
}

/** A module did something that cannot be simulated, or that would end or hang a real process. */
export class ModuleFailed extends Error implements ReplayableError {
  readonly text: LocalText;
  /** `defect`: the program has a bug. `unsupported`: the simulator cannot tell. */
  readonly kind: 'defect' | 'unsupported';
  override readonly name = 'ModuleFailed';
  schedule: FailedSchedule | null = null;

  constructor(text: LocalText, kind: 'defect' | 'unsupported', options?: ErrorOptions) {
    super(text.en, options);
    this.text = text;
    this.kind = kind;
  }

  /** Returns the failure to report. Call it after the run has ended, because it may start further runs to add details. */
  async complete(): Promise<ModuleFailed> {
    return this;
  }
}

/** An uncaught exception or an unhandled rejection. */
export interface UncaughtError {
  /** Equal for the errors that one fix removes. */
  readonly id: string;
  readonly process: string;
  readonly location: string | null;
  readonly message: string;
  readonly fix: LocalText;
  readonly cause: unknown;
}

export function listUncaughtErrors(
  processes: readonly { readonly module?: ProgramModule | undefined }[],
): UncaughtError[] {
  return [...new Set(processes.flatMap(({ module }) => [...(module?.uncaughtErrors?.values() ?? [])]))];
}

/** Returns what happened, the error and the fix. The caller must escape them. */
export function describeUncaught({ process, location, message, fix }: UncaughtError, language: Language): string[] {
  const culprit = location ? `${process} (${location})` : process;
  const problem = {
    en: `${culprit} has an unhandled rejection or an uncaught exception, which would end a Node process:`,
    ru: `${culprit} не обработал исключение или отклонённый промис, процесс Node на этом завершился бы:`,
  };
  return [problem[language], /[.!?]$/.test(message) ? message : `${message}.`, fix[language]];
}
