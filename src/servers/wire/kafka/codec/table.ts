// The shape of the tables in `generated`.

export type ScalarType = 'bool' | 'int8' | 'int16' | 'int32' | 'int64' | 'string' | 'uuid' | 'bytes' | 'records';
export type ItemType = ScalarType | 'struct';

/** As Kafka writes them: `3+`, `0-12` or `5`. */
type Versions = string;

interface FieldDetails {
  readonly nullable?: Versions;
  /** A tagged field follows the others, and is left out while it has its default. */
  readonly tag?: number;
  /** Unless given: 0, false, the zero uuid, null for records, and otherwise empty. */
  readonly default?: number | boolean | string | null;
  readonly fields?: readonly Field[];
}

export type Field = readonly [name: string, type: ItemType | `${ItemType}[]`, versions: Versions, more?: FieldDetails];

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
