import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../src/common/base/assert.ts';
import { buildScreens } from '../../../src/page/player/screens.ts';
import { findFirstAppearances } from '../../../src/simulator/picture/first-appearances.ts';
import { brokerId } from '../../../src/simulator/picture/nodes.ts';
import { buildPicture } from '../../../src/simulator/report/picture/picture.ts';
import { renderText } from '../../../src/simulator/report/run-report/render.ts';
import { bundledIds, bundledScenario, bundledText } from '../../support/bundled.ts';
import { runCached } from '../../support/cached-run.ts';
import { openServer } from '../../support/server.ts';

const PATH = [
  'kafka-from-zero',
  'inbox-saves-boris',
  'duplicate-900',
  'marker-without-payment',
  'commit-lost-in-network',
  'bookmark-before-payment',
  'order-without-event',
  'outbox-keeps-the-order',
  'relay-sends-again',
  'two-billings-race',
  'poison-record',
];

/** The README suggests these lessons to a reader who has seen no other. */
const README_LESSONS = [
  'duplicate-900',
  'crash-before-offset-commit',
  'commit-lost-in-network',
  'split-transaction-bug',
];

const server = openServer();
afterAll(() => server.close());

async function firstBranch(id: string) {
  const scenario = bundledScenario(id);
  const runs = await runCached(scenario, null, server, { withPicture: true });
  const run = assertDefined(runs[0], 'run');
  const report = { scenario, runs, options: { target: id, variant: null, lang: 'en' } } as const;
  return { report, picture: buildPicture(report, run, assertDefined(run.sessions, 'session history')) };
}

describe.each(PATH)('%s', (id) => {
  test('takes at most 25 presses, and asks a question with answers', async () => {
    const { moments } = (await firstBranch(id)).picture;
    const presses = buildScreens([moments]).length - 1;
    expect(presses).toBeLessThanOrEqual(25);
    expect(moments.some(({ question }) => question?.quiz)).toBe(true);
  });

  test('shows both ends of each request', async () => {
    const { picture } = await firstBranch(id);
    const entrances = findFirstAppearances(picture);
    const early = picture.moments.flatMap(({ actor, message }, index) =>
      [actor, message?.to].filter((member) => (entrances.get(member ?? '') ?? 0) > index + 1),
    );
    expect(early).toEqual([]);
  });
});

test('each lesson off the path or in the README has an intro, and no actor has a name like W1', () => {
  expect(bundledIds().filter((id) => !bundledScenario(id).intro)).toEqual(
    PATH.filter((id) => !README_LESSONS.includes(id)).sort(),
  );
  const names = bundledIds().flatMap((id) => bundledScenario(id).actors.map(({ name }) => name));
  expect(names.filter((name) => /^.\d*$/.test(name))).toEqual([]);
});

test.each(['two-billings-race', 'poison-record'])('%s shows its fix by default', async (id) => {
  const { report } = await firstBranch(id);
  const headings = (branch?: number) =>
    renderText(report, { color: 0, tables: 'changed', columns: 80, branch }).match(/^Branch \d/gm);
  expect([headings(), headings(1)]).toEqual([['Branch 1', 'Branch 2'], ['Branch 1']]);
});

test('in two-billings-race, the check that finds nothing returns no rows, and inbox is the only marker table', async () => {
  const text = renderText((await firstBranch('two-billings-race')).report, {
    color: 0,
    tables: 'changed',
    columns: 80,
  });
  expect(text).toMatch(/^10 billing-2 reads inbox +no rows\n +SELECT 1 FROM inbox /m);
  expect(text).not.toMatch(/keyed_inbox|_marker/);
});

test.each(README_LESSONS)('%s does not refer to earlier lessons', (id) => {
  expect(bundledText(id)).not.toMatch(/lesson|New:|Boris|урок|Новое:|Борис/i);
});

test.each(['outbox-keeps-the-order', 'relay-sends-again'])('in %s, the relay sends a numeric amount', async (id) => {
  const { moments } = (await firstBranch(id)).picture;
  expect(new Set(moments.flatMap(({ message }) => message?.record?.value ?? []))).toEqual(
    new Set(['{"event_id":"order-2","customer":"Boris","amount":300}']),
  );
});

test('a participant appears when it first acts or is mentioned', async () => {
  const entrances = async (id: string) => Object.fromEntries(findFirstAppearances((await firstBranch(id)).picture));
  expect(await entrances('kafka-from-zero')).toEqual({ [brokerId]: 2, billing: 4, 'db:billing': 6 });
  expect(await entrances('outbox-keeps-the-order')).toEqual({ relay: 6, ':kafka': 6, billing: 10, 'db:billing': 11 });
});

test('explain is not offered for a word that an earlier lesson has explained', async () => {
  const offers = async (id: string) =>
    renderText((await firstBranch(id)).report, { color: 0, tables: 'changed', columns: 80, offersTerms: true })
      .match(/(?<=inbox-sim explain ).*/g)
      ?.join(' ') ?? '';
  expect(await offers('outbox-keeps-the-order')).toContain('outbox');
  expect(await offers('relay-sends-again')).not.toContain('outbox');
  expect(await offers('poison-record')).not.toMatch(/invariant|marker/);
});

test('kafka-from-zero draws the log and moves the bookmark', async () => {
  const { report } = await firstBranch('kafka-from-zero');
  expect(renderText(report, { color: 0, tables: 'changed', columns: 80 })).toMatch(
    /Kafka log {2}\[0: order-1\] \+\[1: order-2\]\n.*▲ committed offset 1\n.*▲ committed offset 2\n/s,
  );
});

test('beside a violation, the verdict says that the scenario shows a failure', async () => {
  const { report, picture } = await firstBranch('kafka-from-zero');
  const sentence = 'The scenario is designed to show this failure.';
  expect(picture.end.summary.en).toBe(sentence);
  expect(renderText(report, { color: 0, tables: 'changed', columns: 80 })).toContain(sentence);
  expect((await firstBranch('inbox-saves-boris')).picture.end.summary.en).toBe('The run ended as expected.');
});
