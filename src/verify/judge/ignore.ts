import type { Difference, Place } from './difference.js';

const withoutIndexes = (path: string): string => path.replace(/\[(\d+|\*)?\]/g, '');

/** The entry of `ignore` that hides the difference, or its first field if several have changed. */
export function ignoreEntryFor(difference: Difference): string {
  return ignoreEntriesFor(difference)[0] ?? difference.place.name;
}

/** The entries of `ignore` that together hide the difference. */
export function ignoreEntriesFor(difference: Difference): string[] {
  const { name } = difference.place;
  if (difference.kind !== 'changed') return [name];
  return [...new Set(difference.fields.map(({ field }) => `${name}.${withoutIndexes(field)}`))];
}

/** The user's `ignore`. Names of topics and schemas have dots too, so an entry is matched and never split. */
export class IgnoreList {
  private readonly used = new Set<string>();

  constructor(private readonly entries: readonly string[]) {}

  hasPlace(place: Place): boolean {
    return this.match(namesOf(place), (entry, name) => entry === name);
  }

  /** The field of a record or a call may be written without `value`, `headers`, `body` or `query`. */
  hasField(place: Place, field: string): boolean {
    const fields = place.kind === 'table' ? [field] : [field, field.replace(/^(value|headers|body|query)\./, '')];
    return this.match(
      namesOf(place),
      (entry, name) =>
        entry.startsWith(`${name}.`) && fields.some((each) => `${name}.${each}.`.startsWith(`${entry}.`)),
    );
  }

  unused(): string[] {
    return this.entries.filter((entry) => !this.used.has(entry));
  }

  private match(names: readonly string[], fits: (entry: string, name: string) => boolean): boolean {
    const matching = this.entries.filter((entry) => names.some((name) => fits(withoutIndexes(entry), name)));
    for (const entry of matching) this.used.add(entry);
    return matching.length > 0;
  }
}

function namesOf({ kind, name }: Place): string[] {
  return kind === 'table' ? [name, `public.${name}`] : [name];
}
