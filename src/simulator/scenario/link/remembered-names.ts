import type { Span } from '../../../common/model/diagnostic.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import { type Located, truncateNames } from '../../../common/yaml/reader.ts';
import { eachName, type Reference, referencesOf, type ValueTemplate } from '../../../common/yaml/template.ts';
import type { SymbolTable } from './symbol-table.ts';

/**
 * The names that each actor has defined with `memory` or `as`, up to the step being linked. A crash does not remove
 * names here, because a restart may bring them back.
 */
export class ActorVariables {
  readonly symbols: SymbolTable;
  readonly #names = new Map<string, Set<string>>();

  /** The `as` names of invalid steps. */
  readonly #brokenNames = new Set<string>();

  constructor(symbols: SymbolTable) {
    this.symbols = symbols;
  }

  add(actor: string, name: string): void {
    this.#namesOf(actor).add(name);
  }

  /** Suppresses errors about `name` for all actors, because the invalid step's actor may be unknown. */
  markBroken(name: string): void {
    this.#brokenNames.add(name);
  }

  has(actor: string, name: string): boolean {
    return this.#namesOf(actor).has(name);
  }

  /** Reports each reference to a variable that the actor has not defined. */
  checkAll(actor: string, template: ValueTemplate, span: Span, each: Located<string> | null): void {
    for (const reference of referencesOf(template)) this.check(actor, reference, span, each);
  }

  check(actor: string, reference: Reference, span: Span, each: Located<string> | null): void {
    const { name } = reference;
    if (name !== eachName) {
      if (!this.has(actor, name)) this.reportMissing(actor, name, span, each ? [eachName] : []);
      return;
    }
    if (each !== null) return;
    if (this.has(actor, name)) this.reportMissing(actor, name, span);
    else this.symbols.reader.report('each-missing', span, {});
  }

  /** Reports an undefined variable. `others` are additional names in scope, used for suggestions. */
  reportMissing(actor: string, name: string, span: Span, others: readonly string[] = []): undefined {
    const { reader } = this.symbols;
    if (this.#brokenNames.has(name)) return undefined;
    const knownNames = reader.isAtLimit('not-remembered') ? [] : [...this.#namesOf(actor), ...others];
    return reader.report('not-remembered', span, {
      actor,
      name,
      nearest: findSimilarNames(name, knownNames),
      known: truncateNames(knownNames),
    });
  }

  #namesOf(actor: string): Set<string> {
    const knownNames = this.#names.get(actor) ?? new Set(Object.keys(this.symbols.actor(actor)?.memory ?? {}));
    this.#names.set(actor, knownNames);
    return knownNames;
  }
}
