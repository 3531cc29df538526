import { expect, test } from 'vitest';
import { cli } from '../../support/cli.ts';
import { readText } from '../../support/pages.ts';

const [table = ''] = /^\| `npx inbox-sim run \.\.\.`.*?\n\n/ms.exec(readText('README.md')) ?? [];
const lessons = table.match(/(?<=^\| `)[\w-]+(?=`)/gm) ?? [];

test('the README names four lessons', () => {
  expect(lessons).toHaveLength(4);
});

test.each(lessons)('%s ends as expected and matches its snapshots, in every variant', async (lesson) => {
  // With CI set, a missing snapshot fails.
  const { code, out } = await cli(['test', lesson], { env: { CI: 'true' } });
  expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(/(\d+) cases?: \1 passed/) });
});
