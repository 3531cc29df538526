// Finds the parameters that need a cast, by asking PostgreSQL to parse the statement with different casts.

import { type SqlFailure, textOffset } from '../../../common/model/sql.js';
import type { Describer, Description } from '../../../servers/postgres/database.js';
import { applyCasts, type BoundStatement, type Casts } from './parameters.js';
import { listTypes } from './values.js';

/** The errors that a parameter's type can cause: indeterminate, ambiguous, undefined, mismatched or not coercible. */
const typeErrorCodes = ['42P18', '42P08', '42725', '42883', '42804', '42809', '42846', '42704'];
const numberTypes = ['smallint', 'integer', 'bigint', 'numeric', 'real', 'double precision'];
/** Bounds the search for a statement that no casts can fix. */
const maxAttempts = 1000;
const maxCachedSearches = 1000;

const cachedCasts = new WeakMap<Describer, Map<string, Casts>>();

/** Returns no casts for a statement that PostgreSQL accepts as it is. */
export async function findCasts(statement: BoundStatement, describe: Describer): Promise<Casts> {
  if (statement.parameters.length === 0) return [];
  const description = await describe(statement.text);
  if (description.kind !== 'error' || !typeErrorCodes.includes(description.failure.code)) return [];
  const types: string[][] = [];
  for (const { value, end } of statement.parameters)
    types.push(statement.text.startsWith('::', end) ? [] : await listTypes(value, describe));
  const cache = cachedCasts.get(describe) ?? new Map<string, Casts>();
  const key = JSON.stringify([statement.text, types]);
  const casts = cache.get(key) ?? (await new CastSearch(statement, types, describe).run());
  if (cache.size > maxCachedSearches) cache.clear();
  cachedCasts.set(describe, cache.set(key, casts));
  return casts;
}

interface FailedAttempt {
  readonly casts: Casts;
  readonly failure: SqlFailure;
}

class CastSearch {
  /** The first attempt that got each error. */
  readonly #failedAttempts = new Map<string, FailedAttempt>();
  #attemptCount = 0;

  constructor(
    private readonly statement: BoundStatement,
    /** For each parameter: its own type, and then the alternatives. */
    private readonly types: readonly (readonly string[])[],
    private readonly describer: Describer,
  ) {}

  async run(): Promise<Casts> {
    let casts = await this.#resolveErrors(this.types.map(() => null));
    if (!casts) return this.#selectFailedAttempt()?.casts ?? [];
    for (const [index, [type = 'text']] of this.types.entries()) {
      // Like a quoted constant, a string takes whichever type PostgreSQL infers.
      if (casts[index] || type === 'text') continue;
      if (await this.#isGuessedWrongly(casts, index, type)) casts = casts.with(index, type);
    }
    return casts;
  }

  async #describe(casts: Casts): Promise<Description> {
    const { text, restorePosition } = applyCasts(this.statement, casts);
    const description = await this.describer(text);
    return description.kind === 'error'
      ? { kind: 'error', failure: restorePosition(description.failure) }
      : description;
  }

  /** A depth-first search. It keeps a cast only if that leads to a new error, or to none. */
  async #resolveErrors(casts: Casts): Promise<Casts | null> {
    if (++this.#attemptCount > maxAttempts) return null;
    const description = await this.#describe(casts);
    if (description.kind !== 'error') return description.kind === 'done' ? casts : null;
    const { failure } = description;
    const suspects = await this.#listSuspects(casts, failure);
    const key = `${failure.position ?? suspects} ${failure.message}`;
    if (this.#failedAttempts.has(key)) return null;
    this.#failedAttempts.set(key, { casts, failure });
    if (!typeErrorCodes.includes(failure.code)) return null;
    for (const nextCasts of this.#listNextCasts(casts, suspects)) {
      const resolved = await this.#resolveErrors(nextCasts);
      if (resolved) return resolved;
    }
    return null;
  }

  /**
   * Locates an error that has no position, as in `to_jsonb(:a), to_jsonb(:b)`. Returns the parameters that
   * PostgreSQL reads before the error: casting one of those to an undefined type fails first.
   */
  async #listReadParameters(casts: Casts): Promise<number[]> {
    const indexes: number[] = [];
    for (const index of casts.keys()) {
      const description = await this.#describe(casts.with(index, '"undefined type"'));
      if (description.kind === 'error' && description.failure.position !== null) indexes.push(index);
    }
    return indexes;
  }

  /** Each result has one more cast. Strings come last, so that in `:digits - :amount` the number decides. */
  #listNextCasts(casts: Casts, suspects: readonly number[]): Casts[] {
    const preferred: Casts[] = [];
    const others: Casts[] = [];
    for (const index of suspects) {
      if (casts[index]) continue;
      for (const [rank, type] of (this.types[index] ?? []).entries()) {
        const group = rank === 0 && type !== 'text' ? preferred : others;
        group.push(casts.with(index, type));
      }
    }
    return [...preferred, ...others];
  }

  /** The parameter that the error names, or else all of them, starting with the nearest. */
  async #listSuspects(casts: Casts, failure: SqlFailure): Promise<number[]> {
    const namedIndex = findNamedParameter(failure);
    if (namedIndex !== null) return [namedIndex];
    if (failure.position === null) return (await this.#listReadParameters(casts)).reverse();
    const offset = textOffset(this.statement.text, failure.position);
    return this.statement.parameters
      .map(({ start, end }, index) => ({ index, distance: Math.max(start - offset, offset - end) }))
      .sort((one, other) => one.distance - other.distance)
      .map(({ index }) => index);
  }

  /**
   * Whether a parameter gets a type other than its own without a reason in the schema. PostgreSQL compares `:a > :b` as
   * text, and in `:count * :price` it copies the type of one operand to the other.
   */
  async #isGuessedWrongly(casts: Casts, index: number, type: string): Promise<boolean> {
    const current = await this.#describe(casts);
    if (current.kind !== 'done') return false;
    const inferredType = current.parameterTypes[index];
    if (inferredType === undefined || inferredType === type) return false;
    const withCast = await this.#describe(casts.with(index, type));
    if (withCast.kind !== 'done') return false;
    if (inferredType === 'text') {
      // The target may be a text column, where a cast would reformat any value but a number.
      const withoutEffect = { ...current, parameterTypes: current.parameterTypes.with(index, type) };
      return numberTypes.includes(type) || JSON.stringify(withCast) !== JSON.stringify(withoutEffect);
    }
    const withOtherCasts = await this.#describe(casts.map((cast) => (cast === inferredType ? type : cast)));
    return withOtherCasts.kind !== 'done' || withOtherCasts.parameterTypes[index] !== inferredType;
  }

  /** If no casts help, the author must see their own mistake, not an earlier error about a missing type. */
  #selectFailedAttempt(): FailedAttempt | undefined {
    const attempts = [...this.#failedAttempts.values()].filter(({ failure }) => failure.code.startsWith('42'));
    return (
      attempts.find(({ failure }) => !typeErrorCodes.includes(failure.code)) ??
      attempts.find(({ failure }) => findNamedParameter(failure) === null && !failure.message.includes('unknown'))
    );
  }
}

function findNamedParameter({ message }: SqlFailure): number | null {
  const number = /\$(\d+)/.exec(message)?.[1];
  return number === undefined ? null : Number(number) - 1;
}
