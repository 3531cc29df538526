// What the runs of a module have shown, as plain data. The workers of a search pass it to each other.

import type { ModuleBehavior, SourceSite, UncaughtError } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { ObservedModule } from './observed-module.ts';

/** The facts on which the runs and the outcome of a subtest may depend. */
export interface ModulePremises {
  readonly statements: readonly string[];
  readonly sites: readonly SourceSite[];
  readonly busySites: readonly number[];
  readonly createdTopics: readonly string[];
  readonly usesTimers: boolean;
  readonly uncaughtErrors: readonly UncaughtError[];
}

/** No subtest may read a fact besides the premises, or its outcome would depend on the number of workers. */
export interface ModuleFacts {
  readonly premises: ModulePremises;
  readonly behaviors: readonly ModuleBehavior[];
  readonly warnings: readonly LocalText[];
  readonly crashWarnings: readonly UncaughtError[];
  readonly usedWrites: readonly SourceSite[];
  readonly polls: boolean;
  readonly leaksAfterFailedBegin: boolean;
}

export function readPremises(module: ObservedModule): ModulePremises {
  return {
    statements: [...module.statements],
    sites: [...module.sites],
    busySites: [...module.busySites],
    createdTopics: [...module.createdTopics],
    usesTimers: module.usesTimers,
    uncaughtErrors: withoutCauses(module.uncaughtErrors),
  };
}

export function readFacts(module: ObservedModule): ModuleFacts {
  return {
    premises: readPremises(module),
    behaviors: [...module.behaviors],
    warnings: [...module.warnings],
    crashWarnings: withoutCauses(module.crashWarnings),
    usedWrites: module.usedWrites,
    polls: module.polls,
    leaksAfterFailedBegin: module.leaksAfterFailedBegin,
  };
}

/** The module's sites must be the first ones of `facts`, so that their numbers agree. */
export function addFacts(module: ObservedModule, { premises, ...facts }: ModuleFacts): void {
  for (const statement of premises.statements) module.statements.add(statement);
  for (const site of premises.sites) module.numberSite(site);
  for (const site of premises.busySites) module.busySites.add(site);
  for (const topic of premises.createdTopics) module.createdTopics.add(topic);
  for (const error of premises.uncaughtErrors) addError(module, 'uncaughtErrors', error);
  for (const error of facts.crashWarnings) addError(module, 'crashWarnings', error);
  for (const behavior of facts.behaviors) module.behaviors.add(behavior);
  for (const warning of facts.warnings) module.warn(warning);
  for (const site of facts.usedWrites) module.markUsedElsewhere(site);
  module.usesTimers ||= premises.usesTimers;
  module.polls ||= facts.polls;
  module.leaksAfterFailedBegin ||= facts.leaksAfterFailedBegin;
}

/** A cause is any value that the user's code has thrown. */
function withoutCauses(errors: ReadonlyMap<string, UncaughtError> | undefined): UncaughtError[] {
  return [...(errors?.values() ?? [])].map((error) => ({ ...error, cause: null }));
}

function addError(module: ObservedModule, list: 'uncaughtErrors' | 'crashWarnings', error: UncaughtError): void {
  module[list] ??= new Map();
  if (!module[list].has(error.id)) module[list].set(error.id, error);
}
