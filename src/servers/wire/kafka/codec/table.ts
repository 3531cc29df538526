// The types of the tables in `generated`.

export type ScalarType =
  'bool' | 'int8' | 'int16' | 'uint16' | 'int32' | 'int64' | 'float64' | 'string' | 'uuid' | 'bytes' | 'records';
export type ItemType = ScalarType | 'struct';

/** A version range in Kafka's notation: `3+`, `0-12` or `5`. */
type Versions = string;

interface FieldDetails {
  readonly nullable?: Versions;
  /** Set for a tagged field, which follows the regular fields and is omitted if it has its default value. */
  readonly tag?: number;
  /** If omitted, the default depends on the type: 0, false, the zero UUID, null for records, or an empty value. */
  readonly default?: number | boolean | string | null;
  readonly fields?: readonly Field[];
}

export type Field = readonly [
  name: string,
  type: ItemType | `${ItemType}[]`,
  versions: Versions,
  details?: FieldDetails,
];

export interface ApiTable {
  readonly key: number;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** From this version on, lengths are varints and each struct ends with its tagged fields (KIP-482). */
  readonly firstFlexibleVersion: number | null;
  readonly request: readonly Field[];
  readonly reply: readonly Field[];
}

export function hasVersion(versions: Versions | undefined, version: number): boolean {
  if (versions === undefined) return false;
  const first = Number.parseInt(versions, 10);
  const last = versions.endsWith('+') ? Infinity : Number(versions.split('-').at(-1));
  return version >= first && version <= last;
}
