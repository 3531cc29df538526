import { expect, test } from 'vitest';
import { challengeFeedback } from '../../../../src/explore/messages/cause.ru.ts';
import { bundledChallengeIds, bundledText } from '../../../support/bundled.ts';

test('Russian feedback spells the name of every customer of the bundled challenges in Cyrillic', () => {
  const texts = bundledChallengeIds().map((id) => bundledText(`challenges/${id}`));
  const names = new Set(texts.flatMap((text) => text.match(/(?<=customer: )[A-Z][a-z]+/g) ?? []));
  expect(names).toContain('Boris');
  expect([...names].map(challengeFeedback.what.value).filter((name) => /[a-z]/i.test(name))).toEqual([]);
});
