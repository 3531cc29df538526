// Checks a stored trace against its JSON Schema. Unknown keys pass, because a later release may add keys.

import { traceSchema } from './document-schema.js';

/** The keywords that the trace's schema uses. */
interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema | Schema[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
}

export interface Mismatch {
  /** The path of the invalid value, such as `.steps[0].actor`. */
  readonly path: string;
  readonly isMissing: boolean;
}

const definitions = traceSchema.definitions as Readonly<Record<string, Schema>>;

export function firstMismatch(value: unknown, schema = traceSchema as Schema, path = ''): Mismatch | null {
  if (schema.$ref) return firstMismatch(value, definitions[schema.$ref.replace('#/definitions/', '')], path);
  if (!matchesSchema(value, schema)) return { path, isMissing: false };
  if (typeof value !== 'object' || value === null) return null;
  const missing = schema.required?.find((key) => !Object.hasOwn(value, key));
  if (missing) return { path: `${path}.${missing}`, isMissing: true };
  for (const [key, child] of Object.entries(value)) {
    const schemaOfChild = childSchema(schema, key);
    const mismatch =
      schemaOfChild && firstMismatch(child, schemaOfChild, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`);
    if (mismatch) return mismatch;
  }
  return null;
}

function childSchema({ items, properties, additionalProperties }: Schema, key: string): Schema | undefined {
  if (items) return Array.isArray(items) ? items[Number(key)] : items;
  if (properties && Object.hasOwn(properties, key)) return properties[key];
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

function matchesSchema(value: unknown, schema: Schema): boolean {
  const { type, minimum = -Infinity, maximum = Infinity } = schema;
  const allowedTypes = typeof type === 'string' ? [type] : type;
  if (allowedTypes && !allowedTypes.some((name) => hasType(value, name))) return false;
  if ('const' in schema && value !== schema.const) return false;
  if (schema.enum && !schema.enum.includes(value)) return false;
  if (typeof value === 'number' && (value < minimum || value > maximum)) return false;
  const alternatives = schema.oneOf ?? schema.anyOf;
  return !alternatives || alternatives.some((alternative) => !firstMismatch(value, alternative));
}

function hasType(value: unknown, type: string): boolean {
  if (value === null) return type === 'null';
  if (Array.isArray(value)) return type === 'array';
  return type === 'integer' ? Number.isInteger(value) : typeof value === type;
}
