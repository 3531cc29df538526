import { localText } from '../../common/yaml/collections.ts';
import { type JsonSchema, text } from '../../common/yaml/rules.ts';
import { schemaDocument } from '../../common/yaml/schema-document.ts';
import { courseFileGrammar } from './grammar.ts';

/** The JSON Schema (draft-07) of a course file, for editors. It checks the shape, but not that the lessons exist. */
export function courseSchema(): JsonSchema {
  return schemaDocument('An inbox-sim course file', courseFileGrammar.schema, {
    text: text.schema,
    localText: localText.schema,
  });
}
