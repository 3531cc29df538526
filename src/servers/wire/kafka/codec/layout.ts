import { noUuid } from './messages.ts';
import { type Field, hasVersion, type ItemType, type ScalarType } from './table.ts';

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
  readonly emptyValue: unknown;
  /** The nested layout, if the field is a struct. */
  readonly layout: Layout;
}

/** A struct definition for one API version. */
export interface Layout {
  readonly isFlexible: boolean;
  readonly regularFields: readonly FieldLayout[];
  /** The tagged fields, sorted by tag. */
  readonly taggedFields: readonly FieldLayout[];
  /** Default values for the fields of all versions. */
  readonly defaults: Struct;
}

const noItems = Object.freeze([]);
const noBytes = new Uint8Array();
const emptyScalars: Readonly<Record<ScalarType, unknown>> = {
  bool: false,
  int8: 0,
  int16: 0,
  uint16: 0,
  int32: 0,
  int64: 0,
  float64: 0,
  string: '',
  uuid: noUuid,
  bytes: noBytes,
  records: noBytes,
};

export function buildLayout(fields: readonly Field[], version: number, isFlexible: boolean): Layout {
  const allFields = fields.map((field) => {
    const [_name, _type, versions] = field;
    return { layout: buildFieldLayout(field, version, isFlexible), isInVersion: hasVersion(versions, version) };
  });
  const versionFields = allFields.filter(({ isInVersion }) => isInVersion).map(({ layout }) => layout);
  return {
    isFlexible,
    regularFields: versionFields.filter(({ tag }) => tag === null),
    taggedFields: versionFields.filter(({ tag }) => tag !== null).sort((a, b) => Number(a.tag) - Number(b.tag)),
    defaults: Object.fromEntries(allFields.map(({ layout }) => [layout.name, layout.default])),
  };
}

function buildFieldLayout(
  [name, fullType, _versions, details = {}]: Field,
  version: number,
  isFlexible: boolean,
): FieldLayout {
  const type = fullType.replace('[]', '') as ItemType;
  const isArray = type !== fullType;
  const layout = buildLayout(details.fields ?? [], version, isFlexible);
  const emptyItem = type === 'struct' ? layout.defaults : emptyScalars[type];
  const emptyValue = isArray ? noItems : emptyItem;
  const typeDefault = type === 'records' ? null : emptyValue;
  return {
    name,
    type,
    isArray,
    isNullable: hasVersion(details.nullable, version),
    tag: details.tag ?? null,
    default: details.default === undefined ? typeDefault : details.default,
    emptyValue,
    layout,
  };
}

/** The protocol's maximum string length. */
export const maxStringBytes = 0x7fff;
