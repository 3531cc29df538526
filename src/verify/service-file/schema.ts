import { type JsonSchema, sqlValue, text } from '../../common/yaml/rules.ts';
import { schemaDocument } from '../../common/yaml/schema-document.ts';
import { serviceFileGrammar } from './grammar.ts';

/**
 * Returns the JSON Schema (draft-07) of a service file, for editors. It validates the structure, but not names,
 * templates or files.
 */
export function serviceSchema(): JsonSchema {
  return schemaDocument('An inbox-sim service file', serviceFileGrammar.schema, {
    text: text.schema,
    value: sqlValue.schema,
  });
}
