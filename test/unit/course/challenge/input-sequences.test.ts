import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { generateSequences, resolveFields, type Sequence } from '../../../../src/course/challenge/inputs/sequences.ts';
import { shrinkSequence } from '../../../../src/course/challenge/inputs/shrink.ts';
import { describeGoal } from '../../../../src/course/report/challenge/conditions.ts';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { formatInput } from '../../../../src/simulator/report/listing/generated-inputs.ts';
import type { InputDeclaration } from '../../../../src/simulator/scenario/challenge-inputs.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import type { Scenario } from '../../../../src/simulator/scenario/scenario.ts';
import { bundledChallengeIds, bundledScenario } from '../../../support/bundled.ts';
import { loadValidScenario } from '../../../support/play.ts';

const writeChallenge = (keys: string) => `id: a
databases: { app: { schema: "CREATE TABLE stock (sku text, reserved integer)" } }
topics: { orders: { partitions: 1 }, returns: { partitions: 1 } }
groups: { app: { topic: orders, reset: earliest } }
processes:
  app: { program: handler, database: app, group: app, code: commit offset }
  api: { program: endpoint, database: app, code: respond }
steps: [shop: { produce: { topic: orders, value: { event_id: e1 } } }, run: app]
challenge: { goal: Reserve., max-faults: 0, solution: { code: { app: commit offset } }, ${keys} }
`;

const orders = `inputs: {
  placed: { ids: [event_id, order_id], fields: { sku: [lamp, "10"], quantity: [1, 2], note: null }, optional: note, key: sku },
  cancelled: { of: placed, overtakes: true, ids: event_id, fields: { quantity: "-\${quantity}", ref: "re-\${order_id}" } },
  edited: { of: placed, up-to: 2, unique: quantity, fields: { quantity: [1, 2, 3] }, duplicates: false, topic: returns } }`;

const inputsOf = ({ challenge }: Scenario) =>
  assertDefined(challenge?.kind === 'fix' ? challenge.inputs : null, 'inputs');
const declare = (keys: string) => inputsOf(loadValidScenario(writeChallenge(keys)));
const print = (sequence: Sequence) => sequence.map(({ input }) => formatInput(input.kind.name, resolveFields(input)));
const listInputs = (sequence: Sequence) => [...new Set(sequence.map(({ input }) => input))];

const bundled = bundledChallengeIds()
  .map((id) => bundledScenario(`challenges/${id}`))
  .filter(({ challenge }) => challenge?.kind === 'fix')
  .map((scenario): [string, InputDeclaration] => [scenario.id, inputsOf(scenario)]);

/** What the sequence does that its declaration forbids. */
function listBreaches(sequence: Sequence): string[] {
  const inputs = listInputs(sequence);
  const ids = inputs.flatMap(({ kind, ownValues }) => kind.ids.map((field) => [field, String(ownValues.get(field))]));
  const breaches = inputs.flatMap((input) => {
    const { kind, parent } = input;
    const siblings = inputs.filter((other) => parent && other.parent === parent && other.kind === kind);
    const relatives = inputs.filter((other) => other === parent || (other !== input && siblings.includes(other)));
    const isRepeated = (name: string) =>
      relatives.some((other) => resolveFields(other).get(name) === resolveFields(input).get(name));
    return [
      parent && !inputs.includes(parent) && 'no parent',
      parent && !kind.parent?.mayOvertake && inputs.indexOf(parent) > inputs.indexOf(input) && 'overtakes',
      siblings.length > (kind.parent?.maxCount ?? 0) && 'too many',
      kind.parent?.uniqueFields.some(isRepeated) && 'not unique',
      !kind.hasDuplicates && sequence.filter((delivery) => delivery.input === input).length > 1 && 'duplicated',
    ];
  });
  return [
    ...breaches,
    new Set(ids.map(String)).size < ids.length && 'repeated id',
    ids.some(([, id = '']) => id.length > 36) && 'long id',
  ].filter((breach) => typeof breach === 'string');
}

describe.each([...bundled, ['a declaration with every key', declare(orders)] as const])('%s', (_, declaration) => {
  const sequences = generateSequences(declaration);

  test('every sequence follows the declaration', () => {
    expect(sequences.flatMap(listBreaches)).toEqual([]);
  });

  test('every value is used, and every kind is duplicated if it may be', () => {
    const deliveries = sequences.flat().map(({ input }) => input);
    for (const kind of declaration.kinds) {
      const own = deliveries.filter((input) => input.kind === kind);
      expect(own.length > new Set(own).size).toBe(kind.hasDuplicates);
      for (const { name, values, isOptional } of kind.fields)
        expect(new Set(own.map(({ ownValues }) => ownValues.get(name)))).toEqual(
          new Set([...values, ...(isOptional ? [undefined] : [])]),
        );
    }
  });
});

test.each(bundled)('%s sends two inputs of each kind that differ only in their ids', (_, declaration) => {
  const sequences = generateSequences(declaration).map(listInputs);
  const independentKinds = declaration.kinds.filter(({ parent }) => !parent);
  const kindsWithoutPair = independentKinds.filter((kind) =>
    sequences.every((inputs) => {
      const relatives = inputs.filter((input) => (input.parent ?? input).kind === kind).map(resolveFields);
      const contents = new Map(
        relatives.map((fields) => [
          JSON.stringify(kind.ids.map((id) => fields.get(id))),
          JSON.stringify(kind.fields.map(({ name }) => [fields.has(name), fields.get(name)])),
        ]),
      );
      return new Set(contents.values()).size === contents.size;
    }),
  );
  expect(kindsWithoutPair.map(({ name }) => name)).toEqual([]);
});

test('a release does not change the sequences of a declaration', () => {
  const sequences = generateSequences(declare(orders));
  const content = JSON.stringify(sequences.map((sequence) => [print(sequence), sequence.map(({ batch }) => batch)]));
  expect(createHash('sha256').update(content).digest('hex').slice(0, 16)).toBe('4f5645725ce9ad24');
});

test('the ids have many shapes', () => {
  const sequences = generateSequences(declare('inputs: { order: { ids: event_id } }, sequences: 2'));
  const ids = sequences.map((sequence) => listInputs(sequence).map(({ ownValues }) => ownValues.get('event_id')));
  expect(ids.map((list) => list.toSorted())).toMatchInlineSnapshot(`
    [
      [
        "1",
        "Order-1",
        "order-01",
        "order-1",
        "order-10",
        "order-100",
        "order_1",
        "web-1",
      ],
      [
        "ac25632b-9240-49d3-8fb6-4afebede10da",
        "ac25632b-9240-49d3-8fb6-4afebede10db",
        "ac25632b-9240-49d3-9fb6-4afebede10da",
        "bc25632b-9240-49d3-8fb6-4afebede10da",
        "eu:order",
        "order-999999999999999999999999999999",
        "web-73573",
        "web-87731",
      ],
    ]
  `);
});

test('sequences are added until every value is used', () => {
  const values = Array.from({ length: 20 }, (_, index) => index);
  const count = (keys: string) =>
    generateSequences(declare(`inputs: { a: { fields: { n: [${values}] } } }${keys}`)).length;
  expect([count(''), count(', compare: { effect: call }'), count(', sequences: 1')]).toEqual([8, 4, 3]);
});

describe('shrinking', () => {
  const declaration = declare(orders);
  const sequences = generateSequences(declaration);
  const shrink = (fails: (sequence: Sequence) => boolean) =>
    shrinkSequence(assertDefined(sequences.find(fails), 'sequence'), declaration.kinds, async (sequence) => {
      expect(listBreaches(sequence)).toEqual([]);
      return fails(sequence);
    });

  test('keeps the input that a failing one belongs to, and makes the ids plain', async () => {
    expect(
      print(await shrink((sequence) => sequence.some(({ input }) => input.kind.name === 'cancelled'))),
    ).toMatchInlineSnapshot(`
      [
        "placed {event_id: event-2, order_id: order-2, sku: "10", quantity: 2}",
        "cancelled {event_id: event-3, order_id: order-2, sku: "10", quantity: -2, ref: re-order-2}",
      ]
    `);
  });

  test('keeps an id that the failure needs', async () => {
    const hasLongId = (sequence: Sequence) =>
      sequence.some(({ input }) => String(input.ownValues.get('order_id')).length > 20);
    expect(print(await shrink(hasLongId))).toMatchInlineSnapshot(`
      [
        "placed {event_id: event-2, order_id: a9a11d2b-4a48-4e11-82a0-86c41ff0d16b, sku: lamp, quantity: 1}",
      ]
    `);
  });

  test('finds a shorter part even if no single input can be removed', async () => {
    const [first = []] = generateSequences(declare('inputs: { a: { fields: { n: 1 }, duplicates: false } }'));
    expect(await shrinkSequence(first.slice(0, 5), [], async ({ length }) => length === 1)).toHaveLength(1);
  });
});

test('the task lists the declaration', () => {
  const { en, ru } = describeGoal(loadValidScenario(writeChallenge(orders)));
  expect(`${en}\n${ru}`).toMatchInlineSnapshot(`
    "Reserve.
    The code must survive:
    - data: any mix of the inputs below, with duplicates; an id is any text of up to 36 characters, such as a UUID
    - placed (sent to orders; Kafka key: sku): event_id = a new id; order_id = a new id; sku = lamp or "10"; quantity = 1 or 2; note = null or no such field
    - cancelled (up to 1 for each placed, before or after it; sent to orders; Kafka key: sku): event_id = a new id; quantity = -\${quantity}; ref = "re-\${order_id}"; the other fields are the same
    - edited (up to 2 for each placed, after it; sent to returns; no duplicates): quantity = 1, 2, or 3 (no value twice); the other fields are the same
    Reserve.
    Код должен выдержать:
    - данные: любая последовательность из перечисленного ниже, с дублями; id — любой текст до 36 символов, например UUID
    - placed (отправляется в orders; ключ Kafka: sku): event_id = новый id; order_id = новый id; sku = lamp или "10"; quantity = 1 или 2; note = null или поля нет
    - cancelled (до 1 на каждый placed, раньше или позже него; отправляется в orders; ключ Kafka: sku): event_id = новый id; quantity = -\${quantity}; ref = "re-\${order_id}"; остальные поля те же
    - edited (до 2 на каждый placed, после него; отправляется в returns; без дублей): quantity = 1, 2 или 3 (без повторов); остальные поля те же"
  `);
});

test('a wrong declaration is an error', () => {
  const kind = (keys: string) => `inputs: { a: { ids: id, fields: { n: [1, 2] } }, b: { ${keys} } }`;
  const messages = [
    'inputs: {}',
    'compare: { effect: call }',
    'sequences: 2',
    `${kind('ids: id')}, compared-results: {}`,
    `${kind('ids: id')}, compare: { table: app.stock }`,
    `${kind('ids: id')}, compare: { table: app.stok, columns: sku }`,
    `${kind('ids: id')}, compare: { table: app.stock, columns: sku, absent-if-null: reserved }`,
    kind(''),
    kind('ids: id, of: b'),
    kind('ids: id, overtakes: true'),
    kind('ids: id, optional: id'),
    kind('ids: id, fields: { id: 1 }'),
    kind('fields: { n: [] }'),
    kind('fields: { n: [{ a: 1 }] }'),
    kind(`fields: { m: "\${n}" }`),
    kind('of: a, up-to: 2, unique: n, fields: { n: [1, 2] }'),
    kind('ids: id, key: name'),
    kind('ids: id, topic: order'),
    kind('ids: id, endpoint: app'),
    kind('ids: id, endpoint: api, topic: orders'),
    kind('ids: id, endpoint: api, key: id'),
    kind('endpoint: api, fields: { n: null }'),
  ].map((keys) => {
    const loaded = loadScenario(writeChallenge(keys));
    return loaded.kind === 'scenario'
      ? 'valid'
      : loaded.diagnostics.map((found) => diagnosticSentence(found, 'en')).join(' | ');
  });
  expect(messages).toMatchInlineSnapshot(`
    [
      ""inputs" needs 1 to 8 entries",
      ""compare" needs "inputs"",
      ""sequences" needs "inputs"",
      ""compared-results" needs "withheld"",
      "an entry of "compare" needs either "table" and "columns", or only "effect"",
      "there is no table "app.stok"; did you mean app.stock?",
      ""absent-if-null" cannot name "reserved"; it accepts: sku",
      "an input needs 1 to 20 fields in "ids" and "fields"",
      ""b" is not a kind of input above this one; "of" accepts: a",
      ""overtakes" needs "of"",
      ""optional" cannot name "id"; it accepts: -",
      ""id" is already in "ids", so the grader chooses its values",
      ""n" needs 1 to 20 entries",
      "expected a value or null; found a mapping",
      ""n" is not an earlier field that every such input has; a value can use: -",
      ""n" needs at least 3 different values, because that many inputs can belong together",
      ""key" cannot name "name"; it accepts: id",
      "there is no topic "order"; did you mean orders?",
      ""endpoint" cannot name "app"; it accepts: api",
      "an input needs either "topic" or "endpoint"",
      ""key" needs "topic"",
      "a field of a request cannot be null; to leave it out, list it in "optional"",
    ]
  `);
});
