import { localText } from '../../common/yaml/collections.js';
import { type JsonSchema, sqlValue, text } from '../../common/yaml/rules.js';
import { schemaDocument } from '../../common/yaml/schema-document.js';
import { config } from './grammar/config.js';
import { definedStep } from './grammar/definitions.js';
import { record, row, stateExpectation, stepExpectation, violates } from './grammar/expectation.js';
import { faultSchema, longForm, operationFaultsSchema } from './grammar/fault.js';
import { binding, branch, scenario } from './grammar/scenario.js';
import { step, steps } from './grammar/step.js';
import { stepType } from './steps/registry.js';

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
