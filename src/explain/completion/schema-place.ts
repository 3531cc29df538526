import type { JsonSchema } from '../../common/yaml/rules.ts';
import { scenario } from '../../simulator/scenario/grammar/scenario.ts';
import { ITEM } from './outline.ts';

/** What the scenario's JSON Schema allows at a path. */
export interface SchemaNode {
  /** The alternatives; empty if the schema says nothing about the path. */
  readonly forms: readonly JsonSchema[];
  /** The keys from the top of the file, without list items. */
  readonly keys: readonly string[];
  /** The same keys as a slash-separated path, with `*` for user-defined names. All steps are under `/steps`. */
  readonly shape: string;
}

export function schemaNodeAt(path: readonly string[]): SchemaNode {
  return path.reduce(childSchema, { forms: flattenAlternatives(scenario.schema), keys: [], shape: '' });
}

export function childSchema(place: SchemaNode, key: string): SchemaNode {
  const { forms, keys, shape } = place;
  if (forms.length === 0) return place;
  if (key === ITEM) return { ...place, forms: forms.flatMap((form) => flattenAlternatives(form.items)) };
  const isKnownKey = allowedKeys(place).includes(key);
  const childShape = `${shape}/${isKnownKey ? key : '*'}`;
  const isSteps = ['/branches/*/steps', '/define/*', '/variants/*/*'].includes(childShape);
  return {
    forms: forms.flatMap((form) =>
      flattenAlternatives(isKnownKey ? propertiesOf(form)[key] : form.additionalProperties),
    ),
    keys: isSteps ? ['steps'] : [...keys, key],
    shape: isSteps ? '/steps' : childShape,
  };
}

export function allowedKeys({ forms }: Pick<SchemaNode, 'forms'>): string[] {
  return forms.flatMap((form) => Object.keys(propertiesOf(form)));
}

export function allowedValues({ forms }: SchemaNode): string[] {
  return forms.flatMap((form) => form.enum ?? form.const ?? (form.type === 'boolean' ? [true, false] : [])).map(String);
}

export function allowedTypes({ forms }: SchemaNode): ReadonlySet<'object' | 'array' | 'scalar'> {
  const types = forms.flatMap((form) => form.type ?? (form.enum || form.const ? 'string' : []));
  return new Set(types.map((type) => (type === 'object' || type === 'array' ? type : 'scalar')));
}

function propertiesOf(form: JsonSchema): JsonSchema {
  return (form.properties ?? {}) as JsonSchema;
}

function flattenAlternatives(schema: unknown): JsonSchema[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const form = schema as JsonSchema;
  return [form, ...[form.oneOf, form.anyOf, form.allOf, form.else].flat().flatMap(flattenAlternatives)];
}
