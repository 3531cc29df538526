import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** Like every path in this file, `path` is relative to the root of the repository. */
export function readText(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

export function listPages(folder: string): string[] {
  const names = readdirSync(join(root, folder)).filter((name) => name.endsWith('.md'));
  return names.map((name) => posix.join(folder, name));
}

function listPagesRecursively(folder: string): string[] {
  const subfolders = readdirSync(join(root, folder), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return [...listPages(folder), ...subfolders.flatMap(({ name }) => listPagesRecursively(posix.join(folder, name)))];
}

/** The pages of the manual, in both languages. */
export const manual = listPagesRecursively('docs');

export const russianPages = listPagesRecursively('docs/ru');

/** The pages that exist in both languages. */
export const translations = ['README.ru.md', ...russianPages].map((ru) => ({ en: englishPathOf(ru), ru }));

export function englishPathOf(path: string): string {
  return path.replace('docs/ru/', 'docs/').replace('.ru.md', '.md');
}

const fencedBlock = /^```(\w*)\n(.*?)^```$/gms;

/** The pages mark commands as `sh` and program output as `text`. */
export function codeBlocks(page: string, language: string): string[] {
  return [...page.matchAll(fencedBlock)].filter(([, tag]) => tag === language).map(([, , code = '']) => code);
}

export function proseOf(page: string): string {
  return page.replaceAll(fencedBlock, '');
}

/** The lines of the `sh` blocks, without their comments. */
export function commandsOf(page: string): string[] {
  return codeBlocks(page, 'sh').flatMap((code) => code.replaceAll(/ +#.*/g, '').trimEnd().split('\n'));
}

export function headingsOf(page: string): string[] {
  return proseOf(page).match(/^#+ .*/gm) ?? [];
}

/** The anchor that GitHub gives a heading. */
export function anchorOf(heading: string): string {
  return heading
    .replace(/^#+ /, '')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

export function readRelativeLinks(path: string): { file: string; anchor: string | undefined }[] {
  const links = proseOf(readText(path)).matchAll(/\]\((?!\w+:)([^)#]*)(?:#([^)]*))?\)/g);
  return [...links].map(([, file, anchor]) => ({ file: file ? posix.join(posix.dirname(path), file) : path, anchor }));
}
