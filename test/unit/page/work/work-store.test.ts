import { expect, test } from 'vitest';
import { WorkStore } from '../../../../src/page/work/work-store.ts';
import { MemoryStorage } from '../../../support/browser/storage.ts';

const noProgress = { done: [], revealed: [], solutions: [], name: '' };
const noWork = { texts: {}, moves: [], schedule: [], hints: 0 };

test('opening the solution keeps an earlier win, but blocks a new one until a reset', () => {
  const storage = new MemoryStorage();
  const store = new WorkStore('spring', () => storage);
  store.openSolution('b');
  store.setText('b', 'code:billing', 'the solution');
  store.recordWin('b');
  expect(store.readProgress()).toEqual({ ...noProgress, solutions: ['b'] });
  store.reset();
  expect([store.isEmpty(), store.readChallenge('b')]).toEqual([true, noWork]);
  store.recordWin('b');
  store.openSolution('b');
  expect(store.readProgress()).toEqual({ ...noProgress, wins: ['b'], solutions: ['b'] });
});

test.each([
  '{',
  'null',
  '-1',
  '[{"at":{}},null,7]',
  '{"texts":{"a":1},"hints":-1}',
  '{"done": 5, "answers": {"a/1": "x"}, "solutions": {}, "name": 1}',
])('the stored value %s counts as empty', (value) => {
  const fields = ['done:a', 'answer:a/1', 'name', 'hints:b', 'moves:b', 'schedule:b', 'text:b:code:x'];
  const keys = ['progress:spring', 'challenge:spring:b', ...fields.map((field) => `work:spring:${field}`)];
  const storage = new MemoryStorage(Object.fromEntries(keys.map((key) => [`inbox-sim:${key}`, value])));
  const store = new WorkStore('spring', () => storage);
  expect([store.readProgress(), store.readChallenge('b'), store.findProblem()]).toEqual([noProgress, noWork, null]);
});

test('work stays in the tab if the browser blocks storage', () => {
  const store = new WorkStore('spring', () => {
    throw new Error('SecurityError');
  });
  expect([store.isSaved, store.findProblem()]).toEqual([true, 'blocked']);
  store.markRead('a');
  expect([store.isSaved, store.readProgress()]).toEqual([false, { ...noProgress, done: ['a'] }]);
});

test('the next change saves what a full storage rejected', () => {
  const storage = new MemoryStorage();
  const store = new WorkStore('spring', () => storage);
  storage.isFull = true;
  store.setText('b', 'code:billing', 'SELECT 1');
  expect(store.isSaved).toBe(false);
  storage.isFull = false;
  store.revealHint('b');
  const reloaded = new WorkStore('spring', () => storage);
  expect([store.isSaved, reloaded.readChallenge('b')]).toEqual([
    true,
    { ...noWork, texts: { 'code:billing': 'SELECT 1' }, hints: 1 },
  ]);
});

test.each([
  [{ other: 'data' }, 'full'],
  [{}, 'blocked'],
])('a storage that holds %j and exceeds its quota is %s', (items, problem) => {
  const storage = Object.assign(new MemoryStorage(items), { isFull: true });
  expect(new WorkStore('spring', () => storage).findProblem()).toBe(problem);
});

test('only code and moves keep a challenge unsaved, until the storage has room', () => {
  const storage = Object.assign(new MemoryStorage(), { isFull: true });
  const store = new WorkStore('spring', () => storage);
  const flush = () => ['hint', 'code', 'turns', 'undone'].filter((id) => !store.flushChallenge(id));
  store.revealHint('hint');
  store.setText('code', 'code:billing', 'SELECT 1');
  store.setSchedule('turns', ['billing-1']);
  store.setSchedule('undone', []);
  expect(flush()).toEqual(['code', 'turns']);
  storage.isFull = false;
  expect(flush()).toEqual([]);
});

test.each([
  ['is reworded', ['a/new', 'a/skipped'], true],
  ['is unchanged', ['a/old', 'a/skipped', 'a/new'], false],
  ['is removed', ['a/skipped'], false],
  ['is reworded and answered again', ['a/answered', 'a/skipped'], false],
  ['is reworded, and its answer is revealed', ['a/revealed', 'a/skipped'], false],
])('if an answered question %s, the lesson with %j has a notice: %s', (_, keys, hasNotice) => {
  const storage = new MemoryStorage();
  const store = new WorkStore('spring', () => storage);
  store.answer('a/old', 1, ['a/old', 'a/skipped']);
  if (keys.includes('a/answered')) store.answer('a/answered', 1, keys);
  store.revealAnswer('a/revealed');
  expect(store.hasChangedQuestion({ id: 'a', questions: keys.map((key) => ({ key })) })).toBe(hasNotice);
});

test('work belongs to the starter code that it was first seen with, until it is accepted or undone', () => {
  const storage = new MemoryStorage({ 'inbox-sim:work:spring:schedule:b': '["billing-1"]' });
  const store = new WorkStore('spring', () => storage);
  const visit = (version: string) => {
    store.trackStarter('b', version);
    return store.hasChangedStarter('b', version);
  };
  expect(['v1', 'v2', 'v2', 'v1'].map(visit)).toEqual([false, true, true, false]);
  store.acceptStarter('b', 'v2');
  expect(['v2', 'v3'].map(visit)).toEqual([false, true]);
  store.setSchedule('b', []);
  expect(visit('v3')).toBe(false);
  store.setSchedule('b', ['billing-2']);
  expect(['v3', 'v4'].map(visit)).toEqual([false, true]);
});

test.each([
  ['text:b:code:x', '"SELECT 1'],
  ['text:b:code:x', '{"lines":["SELECT 1"]}'],
  ['moves:b', '[{"pause":"billing"}]'],
])('the unreadable %s with the value %s is reported, and copied before a change', (field, value) => {
  const key = `inbox-sim:work:spring:${field}`;
  const storage = new MemoryStorage({ [key]: value });
  const store = new WorkStore('spring', () => storage);
  const change = () => (field === 'moves:b' ? store.setMoves('b', []) : store.setText('b', 'code:x', 'new'));
  expect([store.hasUnreadableWork('b'), store.hasUnreadableWork('other')]).toEqual([true, false]);
  change();
  change();
  expect([store.hasUnreadableWork('b'), Object.fromEntries(storage.items)]).toEqual([
    false,
    { [key]: field === 'moves:b' ? '[]' : '"new"', [`inbox-sim:unreadable:${key}:1`]: value },
  ]);
  store.reset();
  expect(storage.length).toBe(0);
});
