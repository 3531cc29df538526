import { expect, test } from 'vitest';
import { outageAttempts, timing } from '../../../src/verify/model/timing.js';
import { codeBlocks, readText } from '../../support/pages.js';

function stated(path: string, phrases: readonly string[]): number[] {
  const text = readText(path).replace(/\s+/g, ' ');
  return phrases.map((phrase) => Number(new RegExp(phrase.replace('#', '([\\d.]+)')).exec(text)?.[1]));
}

test.each([
  ['docs/reference/verify/README.md', ['up to # attempts', '# s after the baseline', '# s after each', 'at most # ms']],
  [
    'docs/ru/reference/verify/README.md',
    ['до # попыток', '# с после эталонного', '# с после каждого', 'не дольше # мс'],
  ],
])('%s documents the timings in the code', (path, phrases) => {
  expect(stated(path, phrases)).toEqual([outageAttempts, timing.tail / 1000, timing.watch / 1000, timing.fetchWait]);
});

test('the schedule reference documents the timings in the code', () => {
  const phrases = ['for up to # s', '# ms later', '# s to exit', 'released # s after', 'unavailable for # s'];
  const { hold, signal, grace, gate, serverDowntime } = timing;
  expect(stated('docs/reference/verify/schedules.md', phrases)).toEqual([
    hold / 1000,
    signal,
    grace / 1000,
    gate / 1000,
    serverDowntime / 1000,
  ]);
});

// test/e2e/verify/guide.test.ts runs the guide's command, and compares its report.
test.each(['docs', 'docs/ru'])('the example in %s/reference/verify is taken from the guide', (folder) => {
  const reference = readText(`${folder}/reference/verify/README.md`);
  const guide = readText(`${folder}/guide/05-verify.md`);
  expect(codeBlocks(reference, '')).toEqual(codeBlocks(guide, '').slice(0, 1));
  expect(codeBlocks(guide, 'console')[0]).toContain(codeBlocks(reference, 'console')[0]);
});
