// The model of an Avro schema and of its values: https://avro.apache.org/docs/1.12.0/specification/

export const primitiveKinds = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;

/** A logical type that changes how a value is written. `digits` is the number of decimal places of a second. */
export type LogicalType =
  | { readonly name: 'date' | 'uuid' }
  | { readonly name: 'time' | 'timestamp' | 'local-timestamp'; readonly digits: number }
  | { readonly name: 'decimal'; readonly precision: number; readonly scale: number };

/** A record may contain itself, so a type can be a cyclic graph. Each `name` is a full name. */
export type AvroType =
  | { readonly kind: (typeof primitiveKinds)[number]; readonly logical?: LogicalType }
  | { readonly kind: 'fixed'; readonly name: string; readonly size: number; readonly logical?: LogicalType }
  | { readonly kind: 'enum'; readonly name: string; readonly symbols: readonly string[] }
  | { readonly kind: 'array' | 'map'; readonly items: AvroType }
  | { readonly kind: 'union'; readonly branches: readonly AvroType[] }
  | RecordType;

export interface RecordType {
  readonly kind: 'record';
  readonly name: string;
  readonly fields: readonly AvroField[];
}

export interface AvroField {
  readonly name: string;
  readonly type: AvroType;
  /** As parsed JSON; undefined if the field has none. */
  readonly defaultValue: unknown;
}

export type ScalarType = Exclude<AvroType, { kind: 'array' | 'map' | 'union' | 'record' }>;

/** A long is a bigint, an enum is the index of its symbol, and bytes are a Buffer. */
export type Scalar = null | boolean | number | bigint | string | Buffer;

/**
 * A value without any names of its schema. A record lists its fields in order, a map lists its pairs of key and value,
 * and a union is the index of its branch, followed by the value.
 */
export type Datum = Scalar | readonly Datum[];

/** These keep the time and the memory for one schema or value small. */
export const avroLimits = { schemaChars: 1024 * 1024, types: 10_000, depth: 200, values: 1_000_000 } as const;

/** The name that selects a branch of a union. */
export const branchName = (type: AvroType): string => ('name' in type ? type.name : type.kind);
