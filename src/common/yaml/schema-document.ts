import type { JsonSchema } from './rules.ts';

type Definitions = Readonly<Record<string, JsonSchema>>;

/** A whole JSON Schema (draft-07). Each use of a definition, matched by object identity, becomes a `$ref`. */
export function schemaDocument(title: string, root: JsonSchema, definitions: Definitions): JsonSchema {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title,
    ...membersWithRefs(root, definitions),
    definitions: Object.fromEntries(
      Object.entries(definitions).map(([name, schema]) => [name, membersWithRefs(schema, definitions)]),
    ),
  };
}

function membersWithRefs(schema: JsonSchema, definitions: Definitions): JsonSchema {
  return Object.fromEntries(
    Object.entries(withoutTypeList(schema)).map(([name, value]) => [name, withRefs(value, definitions)]),
  );
}

/** Rewrites a list of types as `anyOf`, because Ajv's strict mode warns about such a list. */
function withoutTypeList(schema: JsonSchema): JsonSchema {
  const { type: types, pattern, ...rest } = schema;
  if (!Array.isArray(types)) return schema;
  return { ...rest, anyOf: types.map((type) => (type === 'string' && pattern ? { type, pattern } : { type })) };
}

/** Replaces each named part of `value` with a `$ref`. */
function withRefs(value: unknown, definitions: Definitions): unknown {
  if (Array.isArray(value)) return value.map((item) => withRefs(item, definitions));
  if (typeof value !== 'object' || value === null) return value;
  const schema = value as JsonSchema;
  const name = Object.keys(definitions).findLast((key) => definitions[key] === schema);
  if (name !== undefined) return { $ref: `#/definitions/${name}` };
  const { description, ...rest } = schema;
  const definitionName = typeof description === 'string' ? findDefinition(rest, definitions) : undefined;
  // Draft-07 ignores the siblings of `$ref`.
  if (definitionName !== undefined) return { description, allOf: [{ $ref: `#/definitions/${definitionName}` }] };
  return membersWithRefs(schema, definitions);
}

/** Finds the definition with the same members as `schema`. `described()` makes a copy, so identity does not match. */
function findDefinition(schema: JsonSchema, definitions: Definitions): string | undefined {
  const members = Object.entries(schema);
  for (const [name, { description: _, ...definition }] of Object.entries(definitions)) {
    const hasSameSize = Object.keys(definition).length === members.length;
    if (hasSameSize && members.every(([member, value]) => definition[member] === value)) return name;
  }
  return undefined;
}
