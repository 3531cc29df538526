import { isScalar } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { entries, list, mapping, oneOrMore, optional, withSpan } from '../../../common/yaml/collections.ts';
import { sourceOf } from '../../../common/yaml/reader.ts';
import { described, integer, type Read, type Rule, sqlValue, text, trueOrFalse } from '../../../common/yaml/rules.ts';
import type { InputValue } from '../challenge-inputs.ts';
import { name } from './names.ts';
import { isJsonLiteral } from './values.ts';

const { defaultRuns } = limits.inputs;

const optionalKey = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));

/** Has the type that the scalar has in a record's value. */
const inputValue: Rule<InputValue> = {
  expects: sqlValue.expects,
  schema: sqlValue.schema,
  read: (node, reader) => {
    if (!isScalar(node)) return reader.wrongType(node, sqlValue.expects);
    return node.value === null || isJsonLiteral(node) ? (node.value as InputValue) : sourceOf(node);
  },
};

const inputKind = mapping({
  ids: optionalKey('The fields that get a new id in each input.', oneOrMore(text)),
  fields: optionalKey(
    `The other fields, each with a value or a list of values. In a value, \${name} stands for an earlier field.`,
    entries(text, oneOrMore(withSpan(inputValue))),
  ),
  optional: optionalKey('The fields that an input may lack.', oneOrMore(text)),
  of: optionalKey(
    'An earlier kind. Each input belongs to one input of that kind, and copies the fields that it does not set.',
    text,
  ),
  'up-to': optionalKey(
    'With "of": how many of these inputs may belong to one. The default is 1.',
    integer(1, limits.inputs.perParent),
  ),
  overtakes: optionalKey('With "of": lets the input arrive before the one that it belongs to.', trueOrFalse),
  unique: optionalKey('With "of": the fields that differ in all inputs that belong together.', oneOrMore(text)),
  duplicates: optionalKey('Whether an input may arrive again. The default is true.', trueOrFalse),
  topic: optionalKey('The topic of the records. By default, inputs go where the first branch sends its first.', text),
  key: optionalKey('The field that is also the Kafka key. By default, a record has no key.', text),
  endpoint: optionalKey('Instead of "topic": the process that gets the inputs as requests.', text),
});

const comparison = mapping({
  table: optionalKey('The table to compare, as database.table. The order of its rows does not matter.', text),
  columns: optionalKey('With "table": the columns to compare.', oneOrMore(text)),
  'absent-if-null': optionalKey('One of those columns. A row counts as absent if it has NULL there.', text),
  effect: optionalKey('Instead of "table": the external call, which must take effect for the same events.', text),
});

/** The keys of `challenge` that describe generated inputs. */
export const inputKeys = {
  inputs: optionalKey(
    'The kinds of record or request, by name. The task lists them, and the grader runs sequences of them.',
    withSpan(entries(name, inputKind)),
  ),
  compare: optionalKey(
    'With "inputs": the tables and external calls that must end each sequence as they do with your solution.',
    withSpan(oneOrMore(comparison)),
  ),
  sequences: optionalKey(
    `With "inputs": the number of sequences. The default is ${defaultRuns}, or ${defaultRuns / 2} with "compare". The grader adds more until it has used every value.`,
    integer(1, limits.inputs.sequences),
  ),
  'compared-results': optionalKey(
    'With "withheld": what the solution left in the tables and calls of "compare". "site --no-solutions" writes these rows.',
    withSpan(entries(text, list(list(list(sqlValue))))),
  ),
};

export type ParsedInputKind = Read<typeof inputKind>;
export type ParsedComparison = Read<typeof comparison>;
