import { isSeq } from 'yaml';
import { list } from '../../../common/yaml/collections.ts';
import { type Located, spanFrom } from '../../../common/yaml/reader.ts';
import { type Rule, text } from '../../../common/yaml/rules.ts';

const paths = list(text);

/** The `schema` of a database: a text, or a list of at least one path. */
export const schemaSource: Rule<Located<string | readonly Located<string>[]>> = {
  expects: text.expects,
  schema: { oneOf: [text.schema, { ...paths.schema, minItems: 1 }] },
  read: (node, reader) => {
    if (!isSeq(node) || node.items.length === 0) return text.read(node, reader);
    const value = paths.read(node, reader) ?? [];
    return value[0] && { value, span: spanFrom(value[0].span, value.at(-1)?.span) };
  },
};
