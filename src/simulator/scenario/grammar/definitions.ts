import { isMap, isScalar, type Node } from 'yaml';
import { entries, oneOrMore, optional } from '../../../common/yaml/collections.ts';
import { described, type JsonSchema, type Rule, text } from '../../../common/yaml/rules.ts';
import { stepType } from '../steps/registry.ts';
import { name } from './names.ts';
import { operationWords, step } from './step.ts';

/** A step that may omit its actor. It stays a YAML node, and is read as a step wherever it is used. */
export const definedStep: Rule<Node> = {
  expects: 'step',
  schema: {
    oneOf: [
      { type: 'string' },
      {
        ...step.schema,
        properties: {
          ...(step.schema.properties as JsonSchema),
          ...Object.fromEntries(operationWords.map((word) => [word, stepType(word).grammar.schema])),
          sql: described('One SQL statement, run by the actor that uses this definition.', text).schema,
        },
      },
    ],
  },
  read: (node, reader) =>
    isMap(node) || (isScalar(node) && node.value !== null) ? node : reader.wrongType(node, definedStep.expects),
};

const definitions = entries(name, oneOrMore(definedStep));

/** The top-level keys that `src/simulator/scenario/expand` resolves before the rest is read. */
export const definitionFields = {
  include: optional(
    described('YAML files with shared setup, "define" and "variants", relative to the scenario.', oneOrMore(text)),
  ),
  define: optional(described('Names a statement, an operation or a list of steps, for use with "do".', definitions)),
  variants: optional(
    described('Variants of this scenario. Each replaces some of the definitions.', entries(name, definitions)),
  ),
};
