import { localText } from '../../common/yaml/collections.ts';
import { type JsonSchema, sqlValue, text } from '../../common/yaml/rules.ts';
import { schemaDocument } from '../../common/yaml/schema-document.ts';
import { config } from './grammar/config.ts';
import { definedStep } from './grammar/definitions.ts';
import { record, row, stateExpectation, stepExpectation, violates } from './grammar/expectation.ts';
import { faultSchema, longForm, operationFaultsSchema } from './grammar/fault.ts';
import { binding, branch, scenario } from './grammar/scenario.ts';
import { step, steps } from './grammar/step.ts';
import { stepType } from './steps/registry.ts';

/** The named parts of the JSON Schema. */
const definitions: Readonly<Record<string, JsonSchema>> = {
  text: text.schema,
  value: sqlValue.schema,
  localText: localText.schema,
  step: step.schema,
  steps: steps.schema,
  definedStep: definedStep.schema,
  actorAction: step.schema.additionalProperties as JsonSchema,
  record: stepType('produce').grammar.schema,
  branch: branch.schema,
  fault: faultSchema,
  faultOfOperation: operationFaultsSchema,
  longFault: longForm.schema,
  state: stateExpectation.schema,
  expectation: stepExpectation.schema,
  row: row.schema,
  expectedRecord: record.schema,
  violates: violates.schema,
  run: stepType('run').grammar.schema,
  binding: binding.schema,
  config: config.schema,
  tables: stateExpectation.fields.tables.rule.schema,
  // The lag of a group has the same shape.
  offsets: stateExpectation.fields.offsets.rule.schema,
  log: stateExpectation.fields.log.rule.schema,
  assignment: stateExpectation.fields.assignment.rule.schema,
  ledger: stateExpectation.fields.ledger.rule.schema,
};

/** The JSON Schema (draft-07) of a scenario, for editors. It checks the shape, but cannot resolve names. */
export function scenarioSchema(): JsonSchema {
  return schemaDocument('A scenario of inbox-sim', scenario.schema, definitions);
}
