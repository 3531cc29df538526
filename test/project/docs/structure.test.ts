import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { INVARIANTS } from '../../../src/common/model/names.js';
import {
  anchorOf,
  codeBlocks,
  commandsOf,
  englishPathOf,
  headingsOf,
  listPages,
  manual,
  proseOf,
  readRelativeLinks,
  readText,
  root,
  translations,
} from './pages.js';

test.each(['docs', 'docs/reference', 'docs/ru'])('the index of %s links to every page there', (folder) => {
  const index = `${folder}/README.md`;
  const linked = [index, ...readRelativeLinks(index).map(({ file }) => file)];
  expect(listPages(folder).filter((page) => !linked.includes(page))).toEqual([]);
});

test.each([...manual, ...['.', 'scenarios'].flatMap(listPages)])('the links in %s resolve', (path) => {
  const broken = readRelativeLinks(path).filter(({ file, anchor }) => {
    if (!existsSync(join(root, file))) return true;
    return anchor !== undefined && !headingsOf(readText(file)).map(anchorOf).includes(anchor);
  });
  expect(broken).toEqual([]);
});

/** The parts of a page that a translation must keep. */
function readOutline(path: string) {
  const page = readText(path);
  return {
    commands: commandsOf(page),
    examples: ['', 'yaml', 'ts'].flatMap((language) => codeBlocks(page, language)),
    names: new Set(proseOf(page).match(/`(?:--[a-z-]+|[a-z]+(?:-[a-z]+)+|\d+)`/g)),
    links: readRelativeLinks(path).map(({ file }) => englishPathOf(file)),
  };
}

test.each(translations)('$ru has the same examples, option names and links as $en', ({ en, ru }) => {
  expect(readOutline(ru)).toEqual(readOutline(en));
});

test('the table of invariants is complete', () => {
  const [table] = readText('docs/invariants.md').match(/^\| Invariant .*?\n\n/ms) ?? [''];
  expect(table.match(/(?<=^\| `)[a-z-]+/gm)).toEqual([...INVARIANTS]);
});
