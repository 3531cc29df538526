import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import type { OptionValues } from '../../../../src/simulator/programs/option.ts';
import { programs } from '../../../../src/simulator/programs/registry.ts';
import { resolveVariant, switchVariant } from '../../../../src/simulator/programs/resolve-variant.ts';

const relay = assertDefined(
  programs.find(({ name }) => name === 'relay'),
  'relay',
);
const initial = {
  publishes: 'one-record',
  'mark-after': 'last-record',
  strategy: 'flag',
  batch: '100',
  interval: '1000',
  mark: 'after-ack',
  'event-id': 'row',
};

describe('a variant and its options', () => {
  test.each<[string | null, OptionValues, string, boolean, OptionValues]>([
    [null, {}, 'after-ack', true, {}],
    [null, { batch: '1' }, 'after-ack', true, { batch: '1' }],
    [null, { strategy: 'flag' }, 'after-ack', true, {}],
    ['xmin', {}, 'xmin', true, { strategy: 'xmin' }],
    ['xmin', { strategy: 'xmin', interval: '5' }, 'xmin', true, { strategy: 'xmin', interval: '5' }],
    [null, { mark: 'before-send' }, 'before-send', false, { mark: 'before-send' }],
    [null, { 'event-id': 'publish' }, 'fresh-id', false, { 'event-id': 'publish' }],
    [
      null,
      { strategy: 'cdc', mark: 'before-send' },
      'before-send+cdc',
      false,
      { strategy: 'cdc', mark: 'before-send' },
    ],
    ['xmin', { strategy: 'flag' }, 'after-ack', true, {}],
  ])('%s with %j is %s', (name, given, variant, correct, programOptions) => {
    const set = resolveVariant(relay, name, given);
    expect([set.variant.name, set.variant.correct, set.programOptions]).toEqual([
      variant,
      correct,
      { ...initial, ...programOptions },
    ]);
  });

  test('a combination of variants has the additions of each', () => {
    const { variant } = resolveVariant(relay, null, { strategy: 'xmin', mark: 'on-enqueue' });
    const [onEnqueue, xmin] = ['on-enqueue', 'xmin'].map((name) =>
      relay.variants.find((candidate) => candidate.name === name),
    );
    expect(variant.addition).toBe(xmin?.addition);
    expect(variant.summary.en).toBe(`${onEnqueue?.summary.en}; ${xmin?.summary.en}`);
  });

  test.each(['flag', 'id-cursor', 'timestamp-cursor', 'xmin', 'claim', 'cdc'])(
    '%s sends the same operations in every combination',
    (strategy) => {
      const sendsWith = (programOptions: OptionValues) => ({
        ...relay.sends,
        ...resolveVariant(relay, null, { strategy, ...programOptions }).variant.sends,
      });
      for (const mark of ['after-ack', 'before-send', 'on-enqueue']) {
        for (const id of ['row', 'publish']) expect(sendsWith({ mark, 'event-id': id })).toEqual(sendsWith({}));
      }
    },
  );

  test('another variant replaces the options that define the current one, and keeps the rest', () => {
    const other = switchVariant(relay, 'claim', { strategy: 'xmin', mark: 'before-send', batch: '7' });
    expect([other?.variant.name, other?.programOptions]).toEqual([
      'claim',
      { ...initial, strategy: 'claim', batch: '7' },
    ]);
    expect(switchVariant(relay, 'inbox', {})).toBeNull();
  });
});

test('no two variants share a name, and everything has a text in each language', () => {
  const variants = programs.flatMap((program) => program.variants);
  expect(new Set(variants.map(({ name }) => name)).size).toBe(variants.length);
  const texts = programs.flatMap(({ summary, programOptions }) => [
    summary,
    ...programOptions.flatMap(({ summary: ofKnob, range }) => [
      ofKnob,
      ...(range.kind === 'words' ? Object.values(range.words) : []),
    ]),
  ]);
  expect(texts.flatMap((text) => LANGUAGES.filter((language) => text[language] === ''))).toEqual([]);
  expect(variants.flatMap(({ summary }) => LANGUAGES.filter((language) => summary[language] === ''))).toEqual([]);
});
