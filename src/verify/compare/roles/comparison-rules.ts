import type { Difference, Sink } from '../difference.ts';
import type { Entry, Leaf, Pair } from '../entries.ts';

const withoutIndexes = (path: string): string => path.replace(/\[(\d+|\*)?\]/g, '');

/** The wildcard in an entry such as `attempts.error=*`. It matches anything except NULL and the empty string. */
export const anyValue = '*';

export const duplicatesEntry = (what: string): string => `copies of ${what}`;

/** Whether the entry names one kind of call, such as `bank POST /refunds/*`. */
export const isCallRule = (entry: string): boolean => /^\S+ [A-Z]+ \//.test(entry);

/** Starts an entry for the order of the key-value pairs in a Protobuf field. */
export const orderPrefix = 'order of ';
export const valueEntry = ({ name }: Sink, { field, text }: Leaf): string => `${name}.${field}=${text}`;

/** Returns the `ignore` entries needed to suppress the difference. */
export function ignoreEntriesFor(difference: Difference): string[] {
  const { name } = difference.sink;
  if (difference.kind !== 'changed') return [name];
  return [...new Set(difference.fields.map(({ field }) => `${name}.${withoutIndexes(field)}`))];
}

/**
 * The user's `ignore` or `compare` list. Entries are never split at dots, because topic and table names may contain
 * them.
 */
export class ComparisonRules {
  private readonly entries: readonly string[];
  private readonly usedEntries = new Set<string>();
  private readonly hasValueRules: boolean;

  constructor(entries: readonly string[]) {
    this.entries = entries;
    this.hasValueRules = entries.some((entry) => entry.includes('='));
  }

  hasSink(sink: Sink): boolean {
    return this.match(sinkAliases(sink), (entry, name) => entry === name);
  }

  /**
   * Whether a rule matches the field. For records and calls, the rule may omit the `value`, `headers`, `body` or
   * `query` prefix.
   */
  hasField(sink: Sink, field: string): boolean {
    const fields = sink.kind === 'table' ? [field] : [field, field.replace(/^(value|headers|body|query)\./, '')];
    return this.match(
      sinkAliases(sink),
      (entry, name) =>
        entry.startsWith(`${name}.`) && fields.some((member) => `${name}.${member}.`.startsWith(`${entry}.`)),
    );
  }

  /** A rule may name a Protobuf field by its number, or a part of a value that is whole in JSON, such as a timestamp. */
  hasLeaf(sink: Sink, { field, encoding }: Leaf): boolean {
    const parts = encoding?.wireText === '' ? ['', '.1', '.2'] : [''];
    const numberedFields = encoding ? parts.map((part) => encoding.field + part) : [];
    return [field, ...numberedFields].filter((name) => this.hasField(sink, name)).length > 0;
  }

  /** Whether an `order of` rule matches the field, by name or by number. */
  hasOrder({ name }: Sink, { field, encoding }: Pair): boolean {
    const names = [field, encoding?.field ?? field].map((path) => `${orderPrefix}${name}.${path}`);
    return this.match(names, (entry, orderName) => entry === orderName);
  }

  /** Whether a value rule, such as `attempts.status=failed`, matches the row or record. */
  matchesValue({ sink, leaves }: Entry): boolean {
    if (!this.hasValueRules) return false;
    const numbered = leaves.flatMap(({ encoding, ...leaf }) =>
      encoding ? { ...leaf, field: encoding.field, text: encoding.wireText || leaf.text } : [],
    );
    const values = [...leaves, ...numbered].flatMap((leaf) => (leaf.text ? [leaf, { ...leaf, text: anyValue }] : []));
    return this.match(
      values.map((leaf) => valueEntry(sink, leaf)),
      (entry, name) => entry === name,
    );
  }

  /** Whether a `copies of` rule matches any of `names`. Each is a sink, or a stub with a method and a path. */
  matchesDuplicates(...names: string[]): boolean {
    return this.match(names.map(duplicatesEntry), (entry, name) => entry === name);
  }

  hasEntry(...names: string[]): boolean {
    return this.match(names, (entry, name) => entry === name);
  }

  unusedEntries(): string[] {
    return this.entries.filter((entry) => !this.usedEntries.has(entry));
  }

  private match(names: readonly string[], matches: (entry: string, name: string) => boolean): boolean {
    const matching = this.entries.filter((entry) => names.some((name) => matches(withoutIndexes(entry), name)));
    for (const entry of matching) this.usedEntries.add(entry);
    return matching.length > 0;
  }
}

function sinkAliases({ kind, name }: Sink): string[] {
  return kind === 'table' ? [name, `public.${name}`, name.replace('/', '/public.')] : [name];
}
