import { expect, test } from 'vitest';
import { manual, readText } from '../../support/pages.ts';

test('no command in the manual has a single-quoted argument, which cmd would split', () => {
  const pages = ['README.md', 'README.ru.md', ...manual];
  const commands = pages.flatMap((page) => readText(page).match(/(?:inbox-sim [a-z]+| --[a-z-]+) '.*/g) ?? []);
  expect({ commands }).toEqual({ commands: [] });
});
