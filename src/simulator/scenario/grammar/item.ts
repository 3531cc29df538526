import { mapping, optional, required, shorthand } from '../../../common/yaml/collections.ts';
import { described, text } from '../../../common/yaml/rules.ts';
import { template, value } from './values.ts';

export const writesItem = described(
  'The item that this step writes, and its new value (~ if deleted). The write counts once it is committed.',
  shorthand('item', mapping({ item: required(template), value: optional(value) })),
);

export const readsItem = described(
  'The item that this query reads, the column that identifies it (key) and the column with its value.',
  shorthand('item', mapping({ item: required(template), key: optional(text), value: optional(text) })),
);
