// How a table of rules names a cause. `explore` and `verify` each have a table, with facts of their own.

export interface CauseRule<FactName extends string> {
  /** All of these must hold. Of a nested list, one is enough. The explanation states them in this order. */
  readonly shows: readonly (FactName | readonly FactName[])[];
  /** Any of these rules the cause out. */
  readonly unless?: readonly FactName[];
}

/** Returns the facts that show the cause, or null if the rule does not fit. `check` returns null for a fact that does not hold. */
export function matchRule<FactName extends string, Shown extends object>(
  { shows, unless = [] }: CauseRule<FactName>,
  check: (fact: FactName) => Shown | null,
): Shown[] | null {
  const shown = shows.flatMap(
    (choices) => (typeof choices === 'string' ? [choices] : choices).map(check).find(Boolean) ?? [],
  );
  return shown.length === shows.length && !unless.some(check) ? shown : null;
}
