import { config } from './grammar/config.js';
import { definedStep } from './grammar/definitions.js';
import { record, row, stateExpectation, stepExpectation, violates } from './grammar/expectation.js';
import { faultSchema, longForm, operationFaultsSchema } from './grammar/fault.js';
import { binding, branch, scenario } from './grammar/scenario.js';
import { step, steps } from './grammar/step.js';
import { stepWord } from './steps/registry.js';
import { localText } from './yaml/collections.js';
import { type JsonSchema, sqlValue, text } from './yaml/rules.js';

/** The named parts of the JSON Schema. Each use of one, matched by object identity, becomes a `$ref`. */
const definitions: Readonly<Record<string, JsonSchema>> = {
  text: text.schema,
  value: sqlValue.schema,
  localText: localText.schema,
  step: step.schema,
  steps: steps.schema,
  definedStep: definedStep.schema,
  actorAction: step.schema.additionalProperties as JsonSchema,
  record: stepWord('produce').grammar.schema,
  branch: branch.schema,
  fault: faultSchema,
  faultOfOperation: operationFaultsSchema,
  longFault: longForm.schema,
  state: stateExpectation.schema,
  expectation: stepExpectation.schema,
  row: row.schema,
  expectedRecord: record.schema,
  violates: violates.schema,
  run: stepWord('run').grammar.schema,
  binding: binding.schema,
  config: config.schema,
  tables: stateExpectation.fields.tables.rule.schema,
  // The lag of a group has the same shape.
  offsets: stateExpectation.fields.offsets.rule.schema,
  log: stateExpectation.fields.log.rule.schema,
  assignment: stateExpectation.fields.assignment.rule.schema,
  ledger: stateExpectation.fields.ledger.rule.schema,
};

const byIdentity = new Map(Object.entries(definitions).map(([name, schema]) => [schema, name]));

/** The JSON Schema (draft-07) of a scenario, for editors. It checks the shape, but cannot resolve names. */
export function scenarioSchema(): JsonSchema {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A scenario of inbox-sim',
    ...membersWithRefs(scenario.schema),
    definitions: Object.fromEntries(
      Object.entries(definitions).map(([name, schema]) => [name, membersWithRefs(schema)]),
    ),
  };
}

function membersWithRefs(schema: JsonSchema): JsonSchema {
  return Object.fromEntries(Object.entries(withoutTypeList(schema)).map(([name, value]) => [name, withRefs(value)]));
}

/** Rewrites a list of types as `anyOf`, because Ajv's strict mode warns about such a list. */
function withoutTypeList(schema: JsonSchema): JsonSchema {
  const { type: types, pattern, ...rest } = schema;
  if (!Array.isArray(types)) return schema;
  return { ...rest, anyOf: types.map((type) => (type === 'string' && pattern ? { type, pattern } : { type })) };
}

/** Replaces each named part of `value` with a `$ref`. */
function withRefs(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withRefs);
  if (typeof value !== 'object' || value === null) return value;
  const schema = value as JsonSchema;
  const name = byIdentity.get(schema);
  if (name !== undefined) return { $ref: `#/definitions/${name}` };
  const { description, ...rest } = schema;
  const described = typeof description === 'string' ? findDefinition(rest) : undefined;
  // Draft-07 ignores the siblings of `$ref`.
  if (described !== undefined) return { description, allOf: [{ $ref: `#/definitions/${described}` }] };
  return membersWithRefs(schema);
}

/** Finds the definition with the same members as `schema`. `described()` makes a copy, so identity does not match. */
function findDefinition(schema: JsonSchema): string | undefined {
  const members = Object.entries(schema);
  const found = Object.entries(definitions).find(
    ([, { description: _, ...definition }]) =>
      Object.keys(definition).length === members.length &&
      members.every(([member, value]) => definition[member] === value),
  );
  return found?.[0];
}
