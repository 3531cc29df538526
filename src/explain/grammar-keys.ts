import type { JsonSchema } from '../common/yaml/rules.ts';
import { allOperations } from '../simulator/programs/operations.ts';
import { definedStep } from '../simulator/scenario/grammar/definitions.ts';
import { scenario } from '../simulator/scenario/grammar/scenario.ts';
import { step } from '../simulator/scenario/grammar/step.ts';

/** Keys from the top of the file down. A part such as `<name>` stands for a key that the author chooses. */
type Path = readonly string[];

/** One key of one mapping in the grammar. */
export interface GrammarKey {
  readonly name: string;
  /** The paths of the mapping that has this key, shortest first. */
  readonly parents: readonly Path[];
  readonly isRequired: boolean;
  /** The English text from `described`. */
  readonly description: string | undefined;
  readonly values: readonly string[];
  readonly innerKeys: readonly string[];
}

/**
 * Lists every key in a grammar. A mapping that appears in several places is traversed only once, at its shortest path.
 */
export function grammarKeys(root: JsonSchema = scenario.schema): GrammarKey[] {
  const keys: GrammarKey[] = [];
  const pathsByMapping = new Map<unknown, Path[]>();
  const queue: { schema: JsonSchema; path: Path }[] = [{ schema: root, path: [] }];
  for (const { schema, path } of queue) {
    for (const alternative of expandAlternatives(schema)) {
      const knownPaths = pathsByMapping.get(alternative.properties);
      if (knownPaths) {
        knownPaths.push(path);
        continue;
      }
      const parents = [path];
      if (alternative.properties) pathsByMapping.set(alternative.properties, parents);
      for (const [name, value] of Object.entries<JsonSchema>({ ...(alternative.properties as object) })) {
        keys.push({
          name,
          parents,
          isRequired: [alternative.required].flat().includes(name),
          ...describeValue(value),
        });
        const isFaultTarget = path.at(-1) === 'fault' && allOperations.includes(name);
        queue.push({ schema: value, path: [...path, isFaultTarget ? '<operation>' : name] });
      }
      const placeholder = alternative.properties === step.schema.properties ? '<actor>' : '<name>';
      for (const value of schemasIn(alternative.additionalProperties))
        queue.push({ schema: value, path: [...path, placeholder] });
    }
  }
  return keys;
}

function describeValue(schema: JsonSchema): Pick<GrammarKey, 'description' | 'values' | 'innerKeys'> {
  const alternatives = expandAlternatives(schema);
  const mappings = alternatives.flatMap((alternative) =>
    alternative.properties ? [alternative] : schemasIn(alternative.additionalProperties).flatMap(expandAlternatives),
  );
  const values = [...alternatives, ...mappings].flatMap(literalValues);
  const innerKeys = mappings.flatMap((alternative) => Object.keys(alternative.properties ?? {}));
  return {
    description: schema.description as string | undefined,
    values: [...new Set(values)],
    innerKeys: [...new Set(innerKeys)],
  };
}

function literalValues(schema: JsonSchema): string[] {
  const literals = schema.enum ?? schema.const ?? [];
  return [literals].flat().map(String);
}

/** Returns every schema that a key's value can match: the schema itself, its alternatives and its list items. */
function expandAlternatives(schema: JsonSchema): JsonSchema[] {
  // A definition only repeats the keys of a step.
  if (schema === definedStep.schema) return [];
  return [schema, ...schemasIn(schema.oneOf, schema.anyOf, schema.allOf, schema.items).flatMap(expandAlternatives)];
}

function schemasIn(...members: unknown[]): JsonSchema[] {
  return members.flat().filter((member): member is JsonSchema => typeof member === 'object' && member !== null);
}
