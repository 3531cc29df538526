import { isMap, isScalar, type Node } from 'yaml';
import { INVARIANTS } from '../../../common/model/names.ts';
import { findOurWord } from '../../../common/model/vocabulary.ts';
import { entries, mapping, oneOrMore, optional, required } from '../../../common/yaml/collections.ts';
import { findClearlyIntended } from '../../../common/yaml/intended-word.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import { type NodePair, pairsOf, type Reader, sourceOf, spanOf } from '../../../common/yaml/reader.ts';
import { described, type Read, type Rule, text, textMatching, trueOrFalse } from '../../../common/yaml/rules.ts';
import { type ColumnPair, DATA_INVARIANTS } from '../../invariants/data/spec.ts';
import { topicName } from './names.ts';

export const invariantName = textMatching(/^[a-z][a-z0-9-]{0,63}$/, 'invariant-name');

const name = optional(
  described('The name in reports and in "violates". Needed to use the invariant twice.', invariantName),
);
const table = textMatching(/^[^.]+(?:\.[^.]+){1,2}$/, 'database-table');
const nameList = oneOrMore(text);
const nameMapping = entries(text, text);

const columnPairs: Rule<ColumnPair[]> = {
  expects: { is: 'either', of: [nameList.expects, nameMapping.expects] },
  schema: { oneOf: [nameList.schema, nameMapping.schema] },
  read: (node, reader) =>
    isMap(node)
      ? nameMapping.read(node, reader)?.map(({ name, value }) => ({ column: name.value, from: value.value }))
      : nameList.read(node, reader)?.map(({ value }) => ({ column: value, from: value })),
};

const copy = mapping({
  copy: required(described('The table that holds the copy, as database.table.', table)),
  source: optional(described('The table that is copied, as database.table.', table)),
  topic: optional(described('Instead of "source": the topic whose events carry the state.', topicName)),
  key: required(described('The columns that identify a row. A mapping gives their names in the source.', columnPairs)),
  columns: optional(
    described(
      'The columns to compare, written like "key". By default, all columns that the copy and the source share.',
      columnPairs,
    ),
  ),
  version: optional(described("The source's column or field whose highest value marks the newest state.", text)),
  'allow-missing': optional(
    described(
      'Allows the copy to lack rows, as a cache does after an eviction. Its rows must still match.',
      trueOrFalse,
    ),
  ),
  name,
});

const fact = mapping({
  table: optional(described('The table that may have one row for each fact, as database.table.', table)),
  effect: optional(described('Instead of "table": the external call that may happen once for each fact.', text)),
  output: optional(
    described('Instead of "table": the topic that may have one committed record for each fact.', topicName),
  ),
  fact: required(
    described(
      "The table's columns, or the event's fields, that identify a fact. A mapping pairs columns with fields.",
      columnPairs,
    ),
  ),
  topic: optional(
    described(
      'Requires exactly-once processing: each fact in this topic must have its row, call or record by the end of the run.',
      topicName,
    ),
  ),
  endpoint: optional(
    described('Each request that this endpoint has answered with 2xx must have its row by the end of the run.', text),
  ),
  'count-repeats': optional(
    described('With "effect": also counts a call that the service ignores because it knows the key.', trueOrFalse),
  ),
  name,
});

const counter = mapping({
  counter: required(
    described(
      'The counter, as database.table.column.',
      textMatching(/^[^.]+(?:\.[^.]+){2,3}$/, 'database-table-column'),
    ),
  ),
  topic: required(described('The topic whose events are counted.', topicName)),
  add: optional(described('The field that an event adds. Without "add" and "subtract", each event adds 1.', text)),
  subtract: optional(described('The field that an event subtracts.', text)),
  key: optional(
    described('The columns that identify a counter. A mapping gives their names in the event.', columnPairs),
  ),
  name,
});

const dataInvariant = mapping({
  'copy-matches-source': optional(
    described('At the end of the run, a copy matches the latest state of its source.', copy),
  ),
  'once-per-fact': optional(
    described('A fact has at most one row, external call or record, even if its events have different ids.', fact),
  ),
  'counter-matches-events': optional(described('A counter equals the sum of the events in a topic.', counter)),
});

export type ParsedDataInvariant = Read<typeof dataInvariant>;

/** Adds the data invariants to `other`, the rule for the remaining items of `invariants`. */
export function orDataInvariant<T>(other: Rule<T>): Rule<T | ParsedDataInvariant> {
  return {
    expects: other.expects,
    schema: { oneOf: [other.schema, { ...dataInvariant.schema, minProperties: 1, maxProperties: 1 }] },
    read: (node, reader) => {
      const lacksSettings = DATA_INVARIANTS.some((kind) => isScalar(node) && sourceOf(node) === kind);
      if (lacksSettings) return reader.wrongValue(spanOf(node), 'invariant-settings');
      const pairs = pairsOf(node);
      const keys = pairs.map(({ key }) => (isScalar(key) ? sourceOf(key) : ''));
      // One key with a mapping under it is the shape of a data invariant, even if the key is misspelled.
      const hasDataInvariantShape = pairs.length === 1 && isMap(pairs[0]?.value) && keys[0] !== 'message';
      const kinds = DATA_INVARIANTS.filter((kind) => keys.includes(kind));
      if (kinds.length > 1) return reader.wrongValue(spanOf(node), 'one-invariant-per-item');
      const [pair] = pairs;
      if (pair && hasDataInvariantShape && findSimilarNames(keys[0] ?? '', DATA_INVARIANTS).length === 0)
        return reportUnknownKind(pair, node, reader);
      return hasDataInvariantShape || kinds.length > 0 ? dataInvariant.read(node, reader) : other.read(node, reader);
    },
  };
}

/** A kind that resembles no known one, such as `sql`, is usually a guess at the form of a custom invariant. */
function reportUnknownKind(pair: NodePair, node: Node, reader: Reader): undefined {
  const key = text.read(pair.key, reader);
  if (!key) return undefined;
  const declaredName = isMap(pair.value) ? pair.value.get('name') : undefined;
  reader.markBroken(typeof declaredName === 'string' ? declaredName : key.value);
  const builtIn = findOurWord(key.value, 'invariant') ?? findClearlyIntended(key.value, INVARIANTS);
  if (builtIn) {
    const edit = { span: spanOf(node), text: builtIn };
    const args = { key: key.value, step: false, nearest: [], known: [] };
    return reader.report('unknown-key', key.span, args, { edit, advice: describeBuiltIn(builtIn) });
  }
  const known = [...DATA_INVARIANTS, ...INVARIANTS];
  return reader.report('unknown-key', key.span, { key: key.value, step: false, invariant: true, nearest: [], known });
}

function describeBuiltIn(name: string) {
  return {
    en: `the built-in invariant ${name} takes no settings; it finds its tables through the "roles" of a database, such as "roles: { source: TABLE, effect: TABLE }"`,
    ru: `у встроенного инварианта ${name} нет настроек: таблицы он находит по "roles" базы, например "roles: { source: ТАБЛИЦА, effect: ТАБЛИЦА }"`,
  };
}
