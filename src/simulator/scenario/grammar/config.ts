import { isScalar } from 'yaml';
import { entries } from '../../../common/yaml/collections.ts';
import { type Located, sourceOf, spanOf } from '../../../common/yaml/reader.ts';
import { type Rule, textMatching } from '../../../common/yaml/rules.ts';

/** A setting's value as text. `linkConfig` parses it, because its type depends on the setting. */
const setting: Rule<Located<string>> = {
  expects: 'setting',
  schema: { type: ['string', 'number', 'boolean'] },
  read: (node, reader) =>
    isScalar(node) ? { value: sourceOf(node), span: spanOf(node) } : reader.wrongType(node, setting.expects),
};

/** Settings under their Kafka names. */
export const config = entries(textMatching(/^[a-z][a-z0-9._]*$/, 'setting-name', '.'), setting);
