import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { INVARIANTS } from '../../../src/common/model/names.ts';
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
} from '../../support/pages.ts';

/** The index links to the other pages directly. These folders have their own, so their pages are two clicks away. */
const foldersWithIndex = [
  'docs/reference/scenarios',
  'docs/ru/reference/scenarios',
  'docs/development/kafka-rules',
  'docs/development',
];
const listedElsewhere = foldersWithIndex.flatMap(listPages).filter((page) => !page.endsWith('/README.md'));

function findUnlisted(index: string, pages: readonly string[]): string[] {
  const linked = [index, ...readRelativeLinks(index).map(({ file }) => file)];
  return pages.filter((page) => !linked.includes(page));
}

test.each(foldersWithIndex)('the index of %s links to every page there', (folder) => {
  expect(findUnlisted(`${folder}/README.md`, listPages(folder))).toEqual([]);
});

test('the index of the manual links to every English page or to its folder index', () => {
  const pages = manual.filter((page) => !russianPages.includes(page) && !listedElsewhere.includes(page));
  expect(findUnlisted('docs/README.md', pages)).toEqual([]);
});

test('the Russian index links to every Russian page or to its folder index', () => {
  const pages = russianPages.filter((page) => !listedElsewhere.includes(page));
  expect(findUnlisted('docs/ru/README.md', pages)).toEqual([]);
});

const translatedPages = translations.map(({ en }) => en);

test('every page that a course author needs is translated', () => {
  const folders = ['docs/guide', 'docs/reference/scenarios', 'docs/reference/courses'];
  const pages = [...folders.flatMap(listPages), 'docs/reference/glossary.md', 'docs/reference/platforms.md'];
  expect(pages.filter((page) => !translatedPages.includes(page))).toEqual([]);
});

test.each(translations)('$ru links to Russian pages where they exist', ({ en, ru }) => {
  const otherPages = readRelativeLinks(ru).filter(({ file }) => file !== en);
  expect(otherPages.filter(({ file }) => translatedPages.includes(file))).toEqual([]);
});

test('Russian messages name Russian pages', () => {
  const folder = 'src';
  const files = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ru.ts'),
  );
  const pages = files.flatMap((name) => readText(`${folder}/${name}`).match(/docs\/[\w/-]+\.md/g) ?? []);
  expect(pages).not.toEqual([]);
  expect(pages.filter((page) => !russianPages.includes(page))).toEqual([]);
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
    // A Russian page may ask for Russian output.
    examples: ['', 'yaml', 'ts'].flatMap((language) => codeBlocks(page.replaceAll(' --lang ru', ''), language)),
    generatedTables: page.match(/^<!-- \w+ of .* -->$/gm),
    names: new Set(proseOf(page).match(/`(?:--[a-z-]+|[a-z]+(?:-[a-z]+)+|\d+)`/g)),
    links: readRelativeLinks(path).map(({ file }) => englishPathOf(file)),
  };
}

test.each(translations)('$ru has the same examples, tables, option names and links as $en', ({ en, ru }) => {
  expect(readOutline(ru)).toEqual(readOutline(en));
});

test('the table of invariants is complete', () => {
  const [table] = readText('docs/reference/scenarios/invariants.md').match(/^\| Invariant .*?\n\n/ms) ?? [''];
  expect(table.match(/(?<=^\| `)[a-z-]+/gm)).toEqual([...INVARIANTS]);
});
