import { present } from '../../../../common/base/assert.js';
import { scalarToJson } from './scalars.js';
import type { AvroType, Datum, Scalar } from './types.js';

/** Returns plain JSON: a union has no wrapper, a long is exact, and times are in ISO format. */
export function datumToJson(datum: Datum, type: AvroType): string {
  const parts = datum as readonly Datum[];
  const member = (name: string, value: Datum | undefined, valueType: AvroType) =>
    `${JSON.stringify(name)}:${datumToJson(value ?? null, valueType)}`;
  switch (type.kind) {
    case 'record':
      return `{${type.fields.map((field, index) => member(field.name, parts[index], field.type))}}`;
    case 'array':
      return `[${parts.map((item) => datumToJson(item, type.items))}]`;
    case 'map':
      return `{${(parts as readonly [string, Datum][]).map(([key, value]) => member(key, value, type.items))}}`;
    case 'union':
      return datumToJson(parts[1] ?? null, present(type.branches[Number(parts[0])], 'branch'));
    default:
      return scalarToJson(datum as Scalar, type);
  }
}
