import { noUuid } from './messages.js';
import { type Field, hasVersion, type ItemType, type ScalarType } from './table.js';

export type Struct = Readonly<Record<string, unknown>>;

/** A field definition for one API version. */
export interface FieldLayout {
  readonly name: string;
  readonly type: ItemType;
  readonly isArray: boolean;
  readonly isNullable: boolean;
  readonly tag: number | null;
  readonly default: unknown;
  /** The value that replaces null if the field is not nullable in this version. */
  readonly empty: unknown;
  /** The nested layout, if the field is a struct. */
  readonly layout: Layout;
}

/** A struct definition for one API version. */
export interface Layout {
  readonly isFlexible: boolean;
  readonly plain: readonly FieldLayout[];
  /** The tagged fields, sorted by tag. */
  readonly tagged: readonly FieldLayout[];
  /** Default values for the fields of all versions. */
  readonly defaults: Struct;
}

const noItems = Object.freeze([]);
const noBytes = new Uint8Array();
const emptyScalars: Readonly<Record<ScalarType, unknown>> = {
  bool: false,
  int8: 0,
  int16: 0,
  int32: 0,
  int64: 0,
  string: '',
  uuid: noUuid,
  bytes: noBytes,
  records: noBytes,
};

export function buildLayout(fields: readonly Field[], version: number, isFlexible: boolean): Layout {
  const all = fields.map((field) => ({ slot: buildFieldLayout(field, version, isFlexible), versions: field[2] }));
  const slots = all.filter(({ versions }) => hasVersion(versions, version)).map(({ slot }) => slot);
  return {
    isFlexible,
    plain: slots.filter(({ tag }) => tag === null),
    tagged: slots.filter(({ tag }) => tag !== null).sort((a, b) => Number(a.tag) - Number(b.tag)),
    defaults: Object.fromEntries(all.map(({ slot }) => [slot.name, slot.default])),
  };
}

function buildFieldLayout([name, fullType, , more = {}]: Field, version: number, isFlexible: boolean): FieldLayout {
  const type = fullType.replace('[]', '') as ItemType;
  const isArray = type !== fullType;
  const layout = buildLayout(more.fields ?? [], version, isFlexible);
  const emptyItem = type === 'struct' ? layout.defaults : emptyScalars[type];
  const empty = isArray ? noItems : emptyItem;
  const typeDefault = type === 'records' ? null : empty;
  return {
    name,
    type,
    isArray,
    isNullable: hasVersion(more.nullable, version),
    tag: more.tag ?? null,
    default: more.default === undefined ? typeDefault : more.default,
    empty,
    layout,
  };
}

/** The protocol's maximum string length. */
export const maxStringBytes = 0x7fff;
