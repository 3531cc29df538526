import { localText } from '../../common/yaml/collections.js';
import { type JsonSchema, text } from '../../common/yaml/rules.js';
import { schemaDocument } from '../../common/yaml/schema-document.js';
import { courseFileGrammar } from './grammar.js';

/** The JSON Schema (draft-07) of a course file, for editors. It checks the shape, but not that the lessons exist. */
export function courseSchema(): JsonSchema {
  return schemaDocument('An inbox-sim course file', courseFileGrammar.schema, {
    text: text.schema,
    localText: localText.schema,
  });
}
