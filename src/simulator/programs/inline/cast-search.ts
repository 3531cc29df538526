// Finds the parameters that need a cast, by asking PostgreSQL to parse the statement with different casts.

import { type SqlFailure, textOffset } from '../../../common/model/sql.ts';
import type { Describer, Description } from '../../../servers/postgres/database.ts';
import { applyCasts, type BoundStatement, type Casts } from './parameters.ts';
import { listTypes, numberTypes } from './values.ts';

/** The errors that a parameter's type can cause: indeterminate, ambiguous, undefined, mismatched or not coercible. */
const typeErrorCodes = ['42P18', '42P08', '42725', '42883', '42804', '42809', '42846', '42704'];
/** Bounds the search for a statement that no casts can fix. */
const maxAttempts = 1000;
const maxCachedSearches = 1000;

const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i;
const smallIntegerPattern = /^-?\d{1,9}$/;
/** These match the text before and after a parameter, as in `0 < $1` and `$1 BETWEEN 1 AND 5`. */
const constantBeforePattern = /(?<![\w$])\d+\s*(?:[<>!]?=|<>?|>)\s*$/;
const constantAfterPattern = /^\s*(?:[<>!]?=|<>?|>|(?:not\s+)?(?:between|in\s*\())\s*-?\d/i;

const cachedCasts = new WeakMap<Describer, Map<string, Casts>>();

/** All that the search knows about a value. */
interface ValueTraits {
  /** Its own type, and then the alternatives. Empty if the code casts it. */
  readonly types: readonly string[];
  /** True also for NULL, and for a string such as "1.50". */
  readonly fitsNumeric: boolean;
}

/** Returns the casts with which PostgreSQL accepts the statement, and compares its numbers as numbers. */
export async function findCasts(statement: BoundStatement, describe: Describer): Promise<Casts> {
  if (statement.parameters.length === 0) return [];
  if (!mayNeedCasts(statement, await describe(statement.text))) return [];
  const traits: ValueTraits[] = [];
  for (const { value, end } of statement.parameters) {
    const types = statement.text.startsWith('::', end) ? [] : await listTypes(value, describe);
    traits.push({ types, fitsNumeric: value.text === null || numberPattern.test(value.text) });
  }
  const cache = cachedCasts.get(describe) ?? new Map<string, Casts>();
  const key = JSON.stringify([statement.text, traits]);
  const casts = cache.get(key) ?? (await new CastSearch(statement, traits, describe).run());
  if (cache.size > maxCachedSearches) cache.clear();
  cachedCasts.set(describe, cache.set(key, casts));
  return casts;
}

/** A shortcut: most statements are accepted, and have no number that is read as text or may not fit an integer. */
function mayNeedCasts({ parameters }: BoundStatement, description: Description): boolean {
  if (description.kind !== 'done')
    return description.kind === 'error' && typeErrorCodes.includes(description.failure.code);
  return parameters.some(({ value: { kind, text } }, index) => {
    if (kind === 'string' || text === null || !numberPattern.test(text)) return false;
    return description.parameterTypes[index] === 'text' || !smallIntegerPattern.test(text);
  });
}

type ParsedStatement = Description & { readonly kind: 'done' };

interface FailedAttempt {
  readonly casts: Casts;
  readonly failure: SqlFailure;
}

class CastSearch {
  private readonly statement: BoundStatement;
  private readonly traits: readonly ValueTraits[];
  private readonly describer: Describer;
  /** The first attempt that got each error. */
  readonly #failedAttempts = new Map<string, FailedAttempt>();
  #attemptCount = 0;

  constructor(statement: BoundStatement, traits: readonly ValueTraits[], describer: Describer) {
    this.statement = statement;
    this.traits = traits;
    this.describer = describer;
  }

  async run(): Promise<Casts> {
    const casts = await this.#resolveErrors(this.traits.map(() => null));
    if (!casts) return this.#selectFailedAttempt()?.casts ?? [];
    return this.#castNumbers(casts.some(Boolean) ? await this.#correctGuesses(casts) : casts);
  }

  async #correctGuesses(resolvingCasts: Casts): Promise<Casts> {
    let casts = resolvingCasts;
    for (const [index, { types }] of this.traits.entries()) {
      const [type = 'text'] = types;
      // Like a quoted constant, a string takes whichever type PostgreSQL infers.
      if (casts[index] || type === 'text') continue;
      if (await this.#isGuessedWrongly(casts, index, type)) casts = casts.with(index, type);
    }
    return casts;
  }

  /** PostgreSQL compares `:a > :b` as text, and `:a > 0` as integers. */
  async #castNumbers(earlierCasts: Casts): Promise<Casts> {
    const { text, parameters } = this.statement;
    let casts = earlierCasts;
    const rejected: number[] = [];
    for (const [index, { start, end }] of parameters.entries()) {
      const [type = 'text'] = this.traits[index]?.types ?? [];
      const current = await this.#describe(casts);
      if (casts[index] || !numberTypes.includes(type) || current.kind !== 'done') continue;
      const inferredType = current.parameterTypes[index] ?? '';
      if (inferredType === 'text') {
        const numericCasts = await this.#castToNumeric(casts, [index]);
        if (!numericCasts) rejected.push(index);
        casts = numericCasts ?? casts;
      } else if (
        ['integer', 'bigint'].includes(inferredType) &&
        numberTypes.indexOf(type) > numberTypes.indexOf(inferredType)
      ) {
        const facesConstant =
          constantBeforePattern.test(text.slice(0, start)) || constantAfterPattern.test(text.slice(end));
        if (facesConstant && (await this.#describe(casts.with(index, type))).kind === 'done')
          casts = casts.with(index, type);
      }
    }
    // Numbers that meet as the columns of a subquery need their casts together.
    const pairs = rejected.flatMap((one, position) => rejected.slice(position + 1).map((other) => [one, other]));
    for (const group of [rejected, ...pairs]) casts = (await this.#castToNumeric(casts, group)) ?? casts;
    return casts;
  }

  /** Returns null if the parameters must stay text, and `casts` if their type makes no difference. */
  async #castToNumeric(casts: Casts, indexes: readonly number[]): Promise<Casts | null> {
    const castTo = (type: string) => casts.map((cast, index) => (indexes.includes(index) ? type : cast));
    const current = await this.#describe(casts);
    const withCasts = await this.#describe(castTo('numeric'));
    if (current.kind !== 'done' || withCasts.kind !== 'done' || this.#breaksString(current, withCasts)) return null;
    // A comparison accepts any type. In `:doc ->> :id`, a number would select another operator.
    if ((await this.#describe(castTo('date'))).kind !== 'done') return null;
    const parameterTypes = current.parameterTypes.map((type, index) => (indexes.includes(index) ? 'numeric' : type));
    const hasEffect =
      indexes.length > 1 || JSON.stringify(withCasts) !== JSON.stringify({ ...current, parameterTypes });
    return hasEffect ? castTo('numeric') : casts;
  }

  /** Whether a cast of a number gives its type to a value that may not fit it, as in `:amount = :name`. */
  #breaksString(before: ParsedStatement, after: ParsedStatement): boolean {
    return this.traits.some(({ types: [ownType = 'text'], fitsNumeric }, index) => {
      const type = after.parameterTypes[index];
      if (type === before.parameterTypes[index] || numberTypes.includes(ownType)) return false;
      return !fitsNumeric || type !== 'numeric';
    });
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
      for (const [rank, type] of (this.traits[index]?.types ?? []).entries()) {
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
      if (numberTypes.includes(type)) return !this.#breaksString(current, withCast);
      return JSON.stringify(withCast) !== JSON.stringify(withoutEffect);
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
