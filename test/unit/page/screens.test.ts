import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { alignRuns, sharedLength } from '../../../src/page/player/align.ts';
import { buildScreens, firstDifferenceScreen, jumpTarget } from '../../../src/page/player/screens.ts';
import type { Moment } from '../../../src/simulator/picture/picture.ts';

const both = (text: string) => ({ en: text, ru: text });

/** One moment for each word; `commit?why` has the question `why`. */
function run(words: string): Moment[] {
  return words
    .split(' ')
    .filter(Boolean)
    .map((word) => {
      const [name = '', question] = word.split('?');
      return {
        step: 1,
        actor: 'history',
        label: both(name),
        text: both(name),
        changes: [],
        ...(question && { question: { text: both(question) } }),
      };
    });
}

it.each([
  ['an extra operation', 'begin mark save commit', 'begin save commit', '1,1 2,1 3,2 4,3'],
  ['a replaced operation', 'begin commit fetch', 'begin rollback fetch', '1,1 2,2 3,3'],
  ['a retry', 'fetch save', 'fetch save fetch save', '1,1 2,2 2,3 2,4'],
])('keeps two runs aligned across %s', (_, one, other, pairs) => {
  expect(alignRuns(run(one), run(other)).join(' ')).toBe(pairs);
});

it('plays every moment of both runs in order, however long they are', async () => {
  const words = fc.array(fc.constantFrom('a', 'b', 'c')).map((all) => all.join(' '));
  const property = fc.property(words, words, (one, other) => {
    const pairs = alignRuns(run(one), run(other));
    const played = [0, 1].map((side) => [...new Set(pairs.map((pair) => pair[side]))].filter(Boolean));
    expect(played).toEqual([one, other].map((source) => run(source).map((_, index) => index + 1)));
  });
  await fc.assert(property, { seed: 1, examples: [['a '.repeat(1100), 'b '.repeat(1000)]] });
});

it('finds the first difference in the facts, and ignores questions', () => {
  const changed = run('a b').map((moment): Moment => ({ ...moment, changes: [{ kind: 'broker', isUp: false }] }));
  const others = [run('a?why b'), run('a c'), run('a'), run('a b c'), changed];
  expect(others.map((other) => sharedLength(run('a b'), other))).toEqual([2, 1, 1, 2, 0]);
});

it.each([
  [['a b?x'], '0:0 1:1 2a:1 2:2 end:2'],
  [['a?x', 'a?x'], '0:0,0 1a:0,0 1:1,1 end:1,1'],
  [['a?x', 'a?y'], '0:0,0 1a:0,0 1b:0,0 1:1,1 end:1,1'],
  [['a?x', 'a b'], '0:0,0 1a:0,0 1:1,1 2:1,2 end:1,2'],
  [[''], '0:0 end:0'],
])('asks each question of %j once, before its moment', (sides, screens) => {
  expect(
    buildScreens(sides.map(run))
      .map(({ id, at }) => `${id}:${at}`)
      .join(' '),
  ).toBe(screens);
});

it('stops a jump at the question of an unseen moment, but only once', () => {
  const screens = buildScreens([run('a b?x')]);
  expect([jumpTarget(screens, 3, 0, false), jumpTarget(screens, 3, 2, false), jumpTarget(screens, 3, 0, true)]).toEqual(
    [2, 3, 3],
  );
});

it.each([
  ['fetch remark save commit', 'fetch save rollback', '4'],
  ['remark fetch save commit', 'fetch crash fetch save commit', '3'],
  ['fetch remark save', 'fetch commit remark save', '2'],
  ['fetch remark save', 'fetch save', undefined],
  ['fetch?why save', 'fetch crash save', '2'],
  ['fetch', 'fetch save', '2'],
])('finds where "%s" and "%s" diverge', (one, other, id) => {
  const sides = [one, other].map((words) =>
    run(words).map((moment) => (moment.text.en === 'remark' ? { ...moment, actor: null } : moment)),
  );
  // The retry has the step number of the other run's first attempt.
  sides[1] = sides[1]?.map((moment, index) => ({ ...moment, step: index < 2 ? 0 : 1 })) ?? [];
  const screens = buildScreens(sides);
  expect(screens.find((screen) => screen.id === firstDifferenceScreen(sides[0] ?? [], sides[1]))?.id).toBe(id);
});
