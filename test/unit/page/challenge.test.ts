import { expect, test } from 'vitest';
import { challengeStatus, markSolutionSeen, recordWin } from '../../../src/page/course/lesson-page.js';
import { StoredProgress } from '../../../src/page/course/stored-progress.js';
import { StoredWork } from '../../../src/page/playground/challenge/stored-work.js';

const lessons = [{ id: 'b', title: { en: 'B', ru: 'B' }, address: 'b.html', challenge: 'mend' as const }];
const course = {
  id: 'spring',
  index: 'index.html',
  lessons,
  lesson: 'b',
  position: { en: '', ru: '' },
  questions: [],
  next: [],
};

function storageWith(items = new Map<string, string>()) {
  return () => ({
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  });
}

test('revealing the solution keeps an earlier win, but blocks new wins until progress is cleared', () => {
  const store = new StoredProgress('spring', storageWith());
  for (const remember of [markSolutionSeen, recordWin]) remember(course, store);
  expect(challengeStatus(course, store)).toEqual({ isWon: false, hasSeenSolution: true, canRecordWin: false });
  store.clear();
  for (const remember of [recordWin, markSolutionSeen]) remember(course, store);
  expect(challengeStatus(course, store)).toEqual({ isWon: true, hasSeenSolution: false, canRecordWin: false });
});

test.each(['{', 'null', '{"texts":{"a":1},"hints":-1}'])('corrupted saved work is ignored: %s', (text) => {
  expect(new StoredWork('key', storageWith(new Map([['key', text]]))).read()).toEqual({ texts: {}, hints: 0 });
});

test('reports that browser storage is blocked', () => {
  const store = new StoredWork('key', () => {
    throw new Error('forbidden');
  });
  expect(store.write(store.read())).toBe(false);
});
