// Random actions in two tabs, compared with a plain record of what the student did.

import { expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { WorkStore } from '../../../../src/page/work/work-store.ts';
import type { PageMove } from '../../../../src/simulator/json-trace/page-challenge.ts';
import { MemoryStorage } from '../../../support/browser/storage.ts';

type Random = ReturnType<typeof seededRandom>;

// One name starts with another, and one is a property of every object.
const courses = ['spring', 'spring-2'];
const ids = ['pay', 'pay-twice', 'constructor'];
const parts = ['code:billing', 'schema:billing'];
const seeds = Array.from({ length: 60 }, (_, index) => index + 1);

const pick = <Item>(random: Random, items: readonly Item[]) => items[random(items.length)] as Item;

function createRecord() {
  const createWork = () => ({
    texts: {} as Record<string, string>,
    moves: [] as PageMove[],
    schedule: [] as string[],
    hints: 0,
  });
  return {
    done: new Set<string>(),
    wins: new Set<string>(),
    solutions: new Set<string>(),
    revealed: new Set<string>(),
    answers: {} as Record<string, number>,
    name: '',
    challenges: new Map(ids.map((id) => [id, createWork()])),
  };
}

type StudentRecord = ReturnType<typeof createRecord>;

function readRecord(store: WorkStore): StudentRecord {
  const { done, wins, solutions, revealed, answers = {}, name } = store.readProgress();
  return {
    done: new Set(done),
    wins: new Set(wins),
    solutions: new Set(solutions),
    revealed: new Set(revealed),
    answers,
    name,
    challenges: new Map(ids.map((id) => [id, store.readChallenge(id)])) as StudentRecord['challenges'],
  };
}

/** Each action changes the store and the record in the same way. */
function listActions(store: WorkStore, record: StudentRecord, random: Random) {
  const id = pick(random, ids);
  const work = record.challenges.get(id)!;
  const question = `${id}/${random(2)}`;
  const isOpen = !record.answers[question] && !record.revealed.has(question);
  const writeIn = (part: string) => () => {
    const text = pick(random, ['', 'SELECT "ё"\n', `SELECT ${random(1000)}`, null]);
    store.setText(id, part, text);
    if (text === null) delete work.texts[part];
    else work.texts[part] = text;
  };
  return [
    ...parts.map(writeIn),
    () => {
      store.revealHint(id);
      work.hints++;
    },
    () => {
      store.markRead(id);
      record.done.add(id);
    },
    () => {
      if (random(2) === 0) {
        store.revealAnswer(question);
        if (isOpen) record.revealed.add(question);
        return;
      }
      const answerNumber = random(3) + 1;
      store.answer(question, answerNumber);
      if (isOpen) record.answers[question] = answerNumber;
    },
    () => {
      if (random(3) === 0) {
        store.openSolution(id);
        record.solutions.add(id);
        return;
      }
      store.recordWin(id);
      if (!record.solutions.has(id)) record.wins.add(id);
    },
    () => {
      const at = { step: random(5) + 1, actor: 'billing', operation: 'commit', nth: 1 };
      work.moves = [...work.moves.slice(random(2)), { at, fault: 'lost-reply' }];
      store.setMoves(id, work.moves);
    },
    () => {
      work.schedule = [...work.schedule.slice(random(2)), pick(random, ['a', 'b'])];
      store.setSchedule(id, work.schedule);
    },
    () => {
      record.name = `Student ${random(10)}`;
      store.setName(record.name);
    },
  ];
}

/** Half of the runs start with what 0.13.0 stored. */
function createStart(random: Random) {
  const record = createRecord();
  if (random(2) === 0) return { record, storage: new MemoryStorage() };
  const progress = { done: ['pay'], answers: { 'pay/0': 2 }, right: [], name: 'Anna', solutions: ['pay-twice'] };
  const work = { texts: { 'code:billing': 'BEGIN', 'schema:billing': '' }, hints: 1 };
  const storage = new MemoryStorage({
    'inbox-sim:progress:spring': JSON.stringify(progress),
    'inbox-sim:challenge:spring:pay': JSON.stringify(work),
  });
  record.challenges.set('pay', { ...work, moves: [], schedule: [] });
  const { answers, name } = progress;
  return {
    storage,
    record: { ...record, answers, name, done: new Set(progress.done), solutions: new Set(progress.solutions) },
  };
}

test('every tab shows all work in its course, after any actions, reloads and resets', () => {
  for (const seed of seeds) {
    const random = seededRandom(seed);
    const { storage, record } = createStart(random);
    const openTab = (course: string) => new WorkStore(course, () => storage);
    const sites = courses.map((course, index) => ({
      course,
      tabs: [openTab(course), openTab(course)],
      record: index === 0 ? record : createRecord(),
    }));
    for (let step = 1; step <= 30; step++) {
      const site = pick(random, sites);
      const tab = random(2);
      const store = site.tabs[tab]!;
      const chance = random(20);
      if (chance === 0) {
        store.reset();
        site.record = createRecord();
      } else if (chance < 4) site.tabs[tab] = openTab(site.course);
      else pick(random, listActions(store, site.record, random))();
      expect(
        sites.map(({ tabs }) => tabs.map(readRecord)),
        `seed ${seed}, step ${step}`,
      ).toEqual(sites.map(({ record }) => [record, record]));
    }
  }
});

/** A browser gives each tab a copy of the storage, and passes on its writes later. */
class TabStorage extends MemoryStorage {
  readonly writes: [string, string][] = [];

  override setItem(key: string, value: string): void {
    super.setItem(key, value);
    this.writes.push([key, value]);
  }
}

test('two tabs that change different fields lose nothing, even if neither has seen the other', () => {
  for (const seed of seeds) {
    const random = seededRandom(seed);
    const { storage, record } = createStart(random);
    const copies = [0, 1].map(() => new TabStorage(Object.fromEntries(storage.items)));
    const tabs = copies.map((copy) => new WorkStore('spring', () => copy));
    // Each kind of action belongs to one tab.
    const owners = listActions(tabs[0]!, record, random).map(() => random(2));
    for (let step = 0; step < 30; step++) {
      const kind = random(owners.length);
      listActions(tabs[owners[kind]!]!, record, random)[kind]!();
    }
    for (const [key, value] of copies.flatMap(({ writes }) => writes)) storage.setItem(key, value);
    expect(readRecord(new WorkStore('spring', () => storage)), `seed ${seed}`).toEqual(record);
  }
});
