import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { allMeanings, findMeanings } from '../../../src/explain/meanings.ts';
import { verify as en } from '../../../src/verify/messages/verify.en.ts';
import { verify as ru } from '../../../src/verify/messages/verify.ru.ts';
import { bundledIds } from '../../support/bundled.ts';
import { cli } from '../../support/cli.ts';

describe.each(LANGUAGES)('in %s', (language) => {
  const found = (typed: string) => findMeanings(typed, language).map(({ kind, name }) => `${kind} ${name}`);

  test.each([
    ['names', 'verify-outcome'],
    ['kinds', 'verify-schedule'],
  ] as const)("each of verify's %s can be looked up by key and by report label", (table, kind) => {
    for (const [key, words] of [en, ru].flatMap((wording) => Object.entries<string | { name: string }>(wording[table])))
      for (const typed of [key, typeof words === 'string' ? words : words.name])
        expect(found(typed), `add ${key} to src/explain/messages/verify.en.ts`).toContain(`${kind} ${key}`);
  });

  test('a schedule id resolves to its schedule kind', () => {
    expect(found('two-copies-1')).toEqual(['verify-schedule two-copies']);
    expect(['race-2', 'restart-kafka', '3d+1a'].map((id) => found(id).join())).toEqual(
      ['race', 'restart', 'recovery'].map((kind) => expect.stringContaining(`verify-schedule ${kind}`)),
    );
  });

  test('a word keeps its other meanings, which come first', () => {
    expect(found('lost-reply')).toEqual(['fault lost-reply', 'verify-schedule lost-reply']);
    expect(found('дубль')).toEqual(['word duplicate', 'verify-outcome duplicated']);
    expect(found('question')).toEqual(['key question', 'verify-outcome question']);
  });

  test('the lessons that terms refer to exist', () => {
    const lessons = allMeanings(language).flatMap(({ shownBy }) => shownBy ?? []);
    expect(bundledIds()).toEqual(expect.arrayContaining(lessons));
  });
});

test('a verify term is also looked up in the lessons', async () => {
  const { out } = await cli(['explain', 'lost']);
  expect(out).toMatch(/^lost · verify outcome\n.*It also comes up in these lessons:/s);
});
