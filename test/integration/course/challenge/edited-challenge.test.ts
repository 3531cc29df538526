import { expect, test } from 'vitest';
import { applyPartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { loadSource } from '../../../../src/course/playground/source.ts';
import { findListings } from '../../../../src/simulator/engine/listings/find-listings.ts';

test.each(['', ' ', '\n  SELECT 1\ncommit offset -- done'])("lists the student's code %j as written", (code) => {
  const { scenario } = applyPartTexts(loadSource({ lesson: 'save-boris' }, 'en'), { 'code:billing': code });
  expect(findListings(scenario, undefined, undefined).get('billing')?.text).toBe(code.trimEnd());
});
