import {
  labelSite,
  type ModuleBehavior,
  type ProgramModule,
  type SourceSite,
  type UncaughtError,
} from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { LoadedEntry } from '../entry/loaded-entry.ts';
import { locateFunction } from '../inspection/function-source.ts';
import { ProgramInspection } from '../inspection/program-inspection.ts';
import { ReactionLog } from '../instance/input-history.ts';
import { ModuleDriver } from '../postgres/module-driver.ts';
import { analyzeStatement, type StatementFacts } from '../postgres/statement-facts.ts';
import type { ChangedState } from '../problems/sandbox-problems.ts';
import type { ProgramContext } from '../program-types.ts';

/** A user's function, and what its runs within one command or library call have shown. */
export class ObservedModule implements ProgramModule {
  readonly name: string;
  readonly program: ((context: ProgramContext) => unknown) | LoadedEntry;
  readonly isQuiet: boolean;
  /** The file that defines the function, if it has one. */
  readonly file: string | null;
  readonly driver: ModuleDriver;
  readonly statements = new Set<string>();
  readonly sites: SourceSite[] = [];
  readonly reactions = new ReactionLog();
  readonly busySites = new Set<number>();
  readonly warnings: LocalText[] = [];
  readonly behaviors = new Set<ModuleBehavior>();
  uncaughtErrors?: Map<string, UncaughtError>;
  crashWarnings?: Map<string, UncaughtError>;
  setupChecks?: NonNullable<ProgramModule['setupChecks']>;
  /** The topics that it has asked Kafka to create. */
  createdTopics = new Set<string>();
  usesTimers = false;
  polls = false;
  leaksAfterFailedBegin = false;
  /** Whether a scenario has a process for it. */
  isUsed = false;
  readonly #facts = new Map<string, StatementFacts>();
  readonly #siteNumbers = new Map<string, number>();
  readonly #writesUsedElsewhere = new Set<string>();
  #inspection: ProgramInspection | null = null;

  constructor(name: string, program: ((context: ProgramContext) => unknown) | LoadedEntry, isQuiet: boolean) {
    this.name = name;
    this.program = program;
    this.isQuiet = isQuiet;
    this.file = typeof program === 'function' ? locateFunction(program) : program.file;
    this.driver = new ModuleDriver(name, this.file);
  }

  get entry(): LoadedEntry | null {
    return typeof this.program === 'function' ? null : this.program;
  }

  get unusedWrites(): readonly SourceSite[] {
    return this.#inspection?.unusedWrites.filter((site) => !this.#writesUsedElsewhere.has(labelSite(site))) ?? [];
  }

  /** The writes in its source that the runs in this process have reached. */
  get usedWrites(): readonly SourceSite[] {
    return this.#inspection?.usedWrites ?? [];
  }

  markUsedElsewhere(write: SourceSite): void {
    this.#writesUsedElsewhere.add(labelSite(write));
  }

  /** See `Sandbox.enterTurn`. */
  enterTurn(start: object): () => void {
    if (typeof this.program !== 'function') return () => {};
    this.#inspection ??= new ProgramInspection(this.program);
    return this.#inspection.enterTurn(start);
  }

  /** A copy for runs that the user does not see. It shares only `createdTopics`, and must not be closed. */
  copyQuietly(): ObservedModule {
    const copy: ObservedModule = Reflect.construct(this.constructor, [this.name, this.program, true]);
    copy.createdTopics = this.createdTopics;
    return copy;
  }

  findChangedState(): ChangedState | undefined {
    return this.#inspection?.findChangedState();
  }

  close(): void {
    this.#inspection?.close();
  }

  warn(warning: LocalText): void {
    if (!this.warnings.some(({ en }) => en === warning.en)) this.warnings.push(warning);
  }

  analyze(statement: string): StatementFacts {
    const facts = this.#facts.get(statement) ?? analyzeStatement(statement);
    this.#facts.set(statement, facts);
    this.statements.add(facts.sentText);
    return facts;
  }

  /** Returns the site's position in `sites`, from 1. */
  numberSite(site: SourceSite): number {
    const key = `${site.location} ${site.label}`;
    const number = this.#siteNumbers.get(key) ?? this.sites.push(site);
    this.#siteNumbers.set(key, number);
    return number;
  }

  /** The search compares process specs as JSON. */
  toJSON(): string {
    return this.name;
  }
}
