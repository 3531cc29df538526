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
  russianPages,
  translations,
} from './pages.js';

/** The index links to the other pages directly. These folders have their own, so their pages are two clicks away. */
const foldersWithIndex = ['docs/reference/scenarios', 'docs/reference/kafka-rules'];

function findUnlisted(index: string, pages: readonly string[]): string[] {
  const linked = [index, ...readRelativeLinks(index).map(({ file }) => file)];
  return pages.filter((page) => !linked.includes(page));
}

test.each(foldersWithIndex)('the index of %s links to every page there', (folder) => {
  expect(findUnlisted(`${folder}/README.md`, listPages(folder))).toEqual([]);
});

test('the index of the manual links to every English page or to its folder index', () => {
  const listedElsewhere = foldersWithIndex.flatMap(listPages).filter((page) => !page.endsWith('/README.md'));
  const pages = manual.filter((page) => !russianPages.includes(page) && !listedElsewhere.includes(page));
  expect(findUnlisted('docs/README.md', pages)).toEqual([]);
});

test('the Russian index links to every Russian page', () => {
  expect(findUnlisted('docs/ru/README.md', russianPages)).toEqual([]);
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
  const [table] = readText('docs/reference/scenarios/invariants.md').match(/^\| Invariant .*?\n\n/ms) ?? [''];
  expect(table.match(/(?<=^\| `)[a-z-]+/gm)).toEqual([...INVARIANTS]);
});
