import { assertDefined } from '../../../../common/base/assert.ts';
import { typeMember } from '../../../../common/model/schema-marks.ts';
import { scalarToJson } from './scalars.ts';
import type { AvroField, AvroType, Datum, Scalar } from './types.ts';

type UnionType = AvroType & { readonly kind: 'union' };

const toMember = (name: string, json: string): string => `${JSON.stringify(name)}:${json}`;

const selectBranch = ({ branches }: UnionType, datum: Datum): AvroType =>
  assertDefined(branches[Number((datum as readonly Datum[])[0])], 'branch');

/** A value that is only optional has no choice of type. */
const hasChoice = ({ branches }: UnionType): boolean => branches.filter(({ kind }) => kind !== 'null').length > 1;

/**
 * Returns plain JSON: a union has no wrapper, a long is exact, and times are in ISO format. A record lists the name of
 * its type with `namesType`, and wherever a union offers another type.
 */
export function datumToJson(datum: Datum, type: AvroType, { namesType = false } = {}): string {
  const parts = datum as readonly Datum[];
  switch (type.kind) {
    case 'record': {
      const members = type.fields.flatMap((field, index) => fieldToMembers(field, parts[index] ?? null));
      return `{${namesType ? [...members, toMember(typeMember, JSON.stringify(type.name))] : members}}`;
    }
    case 'array':
      return `[${parts.map((item) => datumToJson(item, type.items))}]`;
    case 'map': {
      const pairs = parts as readonly [string, Datum][];
      return `{${pairs.map(([key, value]) => toMember(key, datumToJson(value, type.items)))}}`;
    }
    case 'union':
      return datumToJson(parts[1] ?? null, selectBranch(type, datum), { namesType: namesType || hasChoice(type) });
    default:
      return scalarToJson(datum as Scalar, type);
  }
}

/** An enum or a fixed has no members, so the name of its branch stands next to it. */
function fieldToMembers({ name, type }: AvroField, datum: Datum): string[] {
  const member = toMember(name, datumToJson(datum, type));
  const branch = type.kind === 'union' && hasChoice(type) ? selectBranch(type, datum) : null;
  if (branch?.kind !== 'enum' && branch?.kind !== 'fixed') return [member];
  return [member, toMember(`${name}.${typeMember}`, JSON.stringify(branch.name))];
}
