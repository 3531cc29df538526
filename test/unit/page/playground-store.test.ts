import { expect, it } from 'vitest';
import type { PlaygroundRunResult } from '../../../src/course/playground/play.ts';
import type { Edit, RunSpec } from '../../../src/course/playground/run-spec.ts';
import type { UrlState } from '../../../src/page/player/use-address.ts';
import { findDraftTitle } from '../../../src/page/playground/state/draft-title.ts';
import { type Draft, Drafts } from '../../../src/page/playground/state/drafts.ts';
import { textOf } from '../../../src/page/playground/state/run-set.ts';
import { PlaygroundStore } from '../../../src/page/playground/state/store.ts';
import type { Tab } from '../../../src/page/playground/state/tab.ts';
import type { PageCourse } from '../../../src/simulator/json-trace/page-data.ts';
import { MemoryStorage } from '../../support/browser/storage.ts';

const lesson: RunSpec = { source: { lesson: 'demo' }, variant: null, branch: 'one', edits: [] };
const edits: Edit[] = [{ kind: 'wait', at: 'end' }];
const variants = ['good', 'bad', 'bad.v2'];

/** Three variants with three branches. The text `broken` fails to run, and `plain` rejects a variant. */
function simulate({ source, variant, branch, edits }: RunSpec): PlaygroundRunResult {
  if (textOf(source) === 'broken' || (textOf(source) === 'plain' && variant))
    throw Object.assign(new Error('Line 1 is wrong'), { kind: 'scenario' });
  const [first, ...branches] = (edits.length > 0 ? [branch] : ['one', 'two', 'changed']).map((name) => ({
    branch: name,
    picture: { moments: [] },
  }));
  const trace = { ...first, branches, scenario: { id: 'demo' }, options: { variant: variant ?? 'good' } };
  const publicText = textOf(source) === 'task and answers' ? 'task' : undefined;
  return { trace, publicText, variants: variants.map((name) => ({ name })) } as unknown as PlaygroundRunResult;
}

function memory(): Tab['storage'] {
  const items = new Map<string, string>();
  return () => ({ getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) });
}

function newTab(address: UrlState = {}) {
  const entries = [{ address, state: {} }];
  const tab: Tab = {
    storage: memory(),
    read: () => entries[0] ?? { address, state: {} },
    write(written, state, isNew) {
      const kept = Object.entries(written).filter(([, value]) => value);
      entries.splice(0, isNew ? 0 : 1, { address: Object.fromEntries(kept), state });
    },
  };
  const load = async (courseId?: string) => {
    const course = courseId === undefined ? {} : { course: { id: courseId } as PageCourse };
    const lab = { source: lesson.source, assets: '', variants, asWritten: true };
    const store = new PlaygroundStore(
      { traces: [simulate(lesson).trace], lang: 'en', lab, ...course },
      tab,
      async (spec) => simulate(spec),
    );
    await store.open();
    return store;
  };
  return { load, storage: tab.storage(), back: () => entries.shift() };
}

function type(store: PlaygroundStore, text: string) {
  store.setDraft(text);
  return store.show({ source: { text } });
}

const seen = ({ run, state: { origin, draft, isOutdated } }: PlaygroundStore) => ({
  ...run.spec,
  origin,
  draft: draft?.text,
  isOutdated,
});
const texts = (drafts: Drafts) => drafts.list().map(({ text }) => text);
const savedAt = expect.any(Number);
const asWritten = { ...lesson, origin: 'page', isOutdated: false };

it('runs a linked variant that the page does not include', async () => {
  expect(seen(await newTab({ run: 'bad.two' }).load())).toEqual({ ...asWritten, variant: 'bad', branch: 'two' });
});

it.each([
  ['bad', 'changed'],
  ['bad.v2', 'two'],
])('opens a link to the variant %s and the branch %s', async (variant, branch) => {
  expect(seen(await newTab({ run: `${variant}.${branch}` }).load())).toEqual({ ...asWritten, variant, branch });
});

it("a link omits a challenge's test solutions, but the author's tab keeps them after a reload", async () => {
  const tab = newTab();
  const store = await tab.load();
  await type(store, 'task and answers');
  expect([seen(await newTab(store.state.address).load()).source, seen(await tab.load())]).toEqual([
    { text: 'task' },
    seen(store),
  ]);
});

it('shows no run for a link that has lost its edits', async () => {
  const { state } = await newTab({ run: 'good.one.changed' }).load();
  expect([state.opening, state.error?.message]).toEqual([{}, 'damaged']);
});

it.each([null, 'mine'])('Back restores the edits that typing discarded from the text %s', async (text) => {
  const tab = newTab();
  const store = await tab.load();
  if (text) await type(store, text);
  await store.show({ edits });
  await type(store, 'typed');
  tab.back();
  // If there were a newer draft here, the editor would run it and discard the edits again.
  expect(seen(await tab.load())).toEqual({ ...asWritten, edits, ...(text && { source: { text }, origin: 'own' }) });
});

it('restores the edits that typing discarded, but does not offer that for an exported run', async () => {
  const store = await newTab().load();
  await type(store, 'mine');
  await store.show({ edits });
  const withEdits = { ...asWritten, source: { text: 'mine' }, edits, origin: 'own' };
  await type(store, 'mine 2');
  await type(store, 'mine 3');
  await store.restoreEdits();
  expect([seen(store), store.state.discarded, texts(store.drafts)]).toEqual([withEdits, null, ['mine 3']]);
  await store.editExported('exported');
  expect(store.state.discarded).toBeNull();
});

it('keeps edits for another variant, and Back returns to them from the lesson', async () => {
  const tab = newTab();
  const store = await tab.load();
  await store.show({ edits });
  await store.show({ variant: 'bad' });
  store.reset();
  expect(seen(store)).toEqual({ ...asWritten, variant: 'bad' });
  tab.back();
  expect(seen(await tab.load())).toEqual({ ...asWritten, variant: 'bad', edits });
});

it('a link truncated after its text opens the same run, and the text is marked', async () => {
  const store = await newTab().load();
  await type(store, 'mine');
  await store.show({ branch: 'two', edits });
  const opened = await newTab({ own: store.state.address.own ?? '', run: 'good.two' }).load();
  expect(seen(opened)).toEqual({ ...asWritten, source: { text: 'mine' }, branch: 'two', edits, origin: 'link' });
});

it('uses the result of the most recent call', async () => {
  const store = await newTab().load();
  expect(await Promise.all([store.show({ edits, variant: 'bad' }), store.show({ branch: 'two' })])).toEqual([
    false,
    true,
  ]);
  expect(seen(store)).toEqual({ ...asWritten, branch: 'two' });
});

it.each([10, 300_000])(
  'preserves a text of %i characters and an invalid edit across a search and Back',
  async (length) => {
    const tab = newTab();
    const text = 'a'.repeat(length);
    const store = await tab.load();
    await type(store, text);
    expect(await type(store, 'broken')).toBe(false);
    await store.show({ source: { text: 'found' } }, '0', { origin: 'search', draft: null, isOutdated: false });
    expect(seen(store)).toEqual({ ...asWritten, source: { text: 'found' }, origin: 'search' });
    await type(store, 'found and changed');
    tab.back();
    tab.back();
    expect(seen(await tab.load())).toEqual({
      ...lesson,
      source: { text },
      origin: 'own',
      draft: 'broken',
      isOutdated: true,
    });
  },
);

it('runs an edited scenario that no longer has the selected variant', async () => {
  const store = await newTab({ run: 'bad.one' }).load();
  await type(store, 'plain');
  expect(seen(store)).toEqual({ ...asWritten, source: { text: 'plain' }, origin: 'own', draft: 'plain' });
});

it('keeps both texts when two tabs change the same one', () => {
  const storage = memory();
  const one = new Drafts('key', storage);
  const other = new Drafts('key', storage);
  const shared = one.save('shared', null);
  one.save('first', shared);
  other.save('second', shared);
  expect(one.list().map(({ text }) => text)).toEqual(['second', 'first']);
});

it("keeps another tab's text that was stored while this tab's text did not fit", () => {
  const storage = memory();
  const small: Tab['storage'] = () => ({
    ...storage(),
    setItem(key, value) {
      if (value.includes('huge')) throw new Error('QuotaExceededError');
      storage().setItem(key, value);
    },
  });
  const one = new Drafts('key', small);
  const other = new Drafts('key', small);
  const huge = one.save('huge', one.save('first', null));
  other.save('second', other.list()[0] ?? null);
  one.save('short', huge);
  expect(other.list()).toEqual([
    { id: 1, text: 'short', savedAt },
    { id: 2, text: 'second', savedAt },
  ]);
});

it.each([
  ['changes', (drafts: Drafts) => drafts.save('broken too', drafts.list()[0] ?? null), ['broken', 'broken too']],
  ['deletes', (drafts: Drafts) => drafts.remove(1), ['broken']],
])('keeps the text in the editor across a reload if another tab %s its draft', async (_, change, expected) => {
  const tab = newTab();
  const store = await tab.load();
  await type(store, 'broken');
  change(new Drafts('inbox-sim:texts:demo', () => tab.storage));
  store.keepDraft();
  const reloaded = await tab.load();
  expect([reloaded.state.draft?.text, texts(reloaded.drafts)]).toEqual(['broken', expected]);
});

it.each([
  ['id: a\ntitle: One, two # note\nsteps:', 'One, two'],
  ['title:\n  en: One\n  ru: "Раз: два"\nsteps:', 'Раз: два'],
  ['title: { ru: Раз, en: One }', 'Раз'],
  ['title:\r\n  en: >-\r\n    One\r\n    two\r\n', 'One two'],
  ['id: a\ntitle:\nbranches:\n  - title: b', 'a'],
  ['steps: [', undefined],
])('finds the Russian title of the draft %j', (text, title) => {
  expect(findDraftTitle(text, 'ru')).toBe(title);
});

it('keeps a text in the tab if the browser forbids storage', () => {
  const drafts = new Drafts('key', () => {
    throw new Error('SecurityError');
  });
  drafts.save('mine', null);
  expect([drafts.list(), drafts.isStored]).toEqual([[{ id: 1, text: 'mine', savedAt }], false]);
});

it.each(['[{"id":1,"text":"old"}', '{"drafts":["old"]}', '[{"id":1,"lines":["old"]}]', '[null]'])(
  'copies the unreadable drafts %s before it stores new ones',
  (value) => {
    const storage = new MemoryStorage({ key: value, 'inbox-sim:unreadable:key:1': 'earlier' });
    const drafts = new Drafts('key', () => storage);
    expect([drafts.list(), drafts.hasUnreadable]).toEqual([[], true]);
    const draft = drafts.save('newer', drafts.save('new', null));
    expect(Object.fromEntries(storage.items)).toEqual({
      key: JSON.stringify([draft]),
      'inbox-sim:unreadable:key:1': 'earlier',
      'inbox-sim:unreadable:key:2': value,
    });
  },
);

it('preserves a text that the user overwrites completely', () => {
  const drafts = new Drafts('key', memory());
  ['a\nb\nc\nd', 'a\nb\nc\nde', 'x', 'xy'].reduce<Draft | null>((last, text) => drafts.save(text, last), null);
  expect(drafts.list().map(({ text }) => text)).toEqual(['xy', 'a\nb\nc\nde']);
});

it('deletes no draft to make room for another', () => {
  const drafts = new Drafts('key', memory());
  const written = Array.from({ length: 100 }, (_, index) => `draft ${index}`);
  for (const text of written) drafts.save(text, null);
  expect(texts(drafts)).toEqual(written.toReversed());
});

it('keeps the drafts of two courses apart, and opens those of an earlier release in both', async () => {
  const { load, storage } = newTab();
  storage.setItem('inbox-sim:texts:demo', '[{"id":1,"text":"earlier"}]');
  const textsIn = async (course: string) => (await load(course)).drafts.list().map(({ text }) => text);
  (await load('one')).drafts.save('new', null);
  expect([await textsIn('one'), await textsIn('two')]).toEqual([['new', 'earlier'], ['earlier']]);
  (await load('two')).drafts.remove(1);
  expect([await textsIn('one'), await textsIn('two')]).toEqual([['new', 'earlier'], []]);
});
