// Reads the text of messages from their code. A call would run only one branch, and needs valid arguments.

import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { type AnyNode, parse } from 'acorn';
import { transform } from 'esbuild';
import { globSync } from 'tinyglobby';
import type { Language } from '../../../../src/common/model/text.ts';

/** A message, or one literal of a message function. `{}` replaces each variable. */
export interface MessageText {
  readonly language: Language;
  /** The file and the key path, such as `course/messages/menu.en.ts:menu.quit`. */
  readonly place: string;
  readonly text: string;
}

const sourceFolder = new URL('../../../../src/', import.meta.url);

/** Paths relative to `src`. */
export const sourceFiles = globSync('**/*.{ts,tsx}', { cwd: fileURLToPath(sourceFolder), ignore: '**/*.d.ts' }).sort();

const asLanguage = (name: string | undefined) => (name === 'en' || name === 'ru' ? name : undefined);
const appendKey = (place: string, key: string) => (place.endsWith(':') ? place + key : `${place}.${key}`);

/** Returns undefined for a file that is not a catalog. */
export function findCatalogLanguage(file: string): Language | undefined {
  return asLanguage(/\/messages\/[\w-]+\.(\w+)\.ts\b/.exec(file)?.[1]);
}

function readName(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  return node?.type === 'Literal' ? String(node.value) : undefined;
}

function readDeclaredName(node: AnyNode): string | undefined {
  if (node.type === 'Property') return readName(node.key);
  return node.type === 'VariableDeclarator' || node.type === 'FunctionDeclaration' ? readName(node.id) : undefined;
}

function readText(node: AnyNode): string | undefined {
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('{}');
  // `title.ru` selects a language, just as the literal 'ru' does.
  return node.type === 'MemberExpression' && !node.computed ? asLanguage(readName(node.property)) : undefined;
}

function listChildren(node: AnyNode): AnyNode[] {
  if (node.type === 'Property' && !node.computed) return [node.value];
  const children: AnyNode[] = [];
  for (const value of Object.values(node))
    for (const child of Array.isArray(value) ? value : [value])
      if (typeof child?.type === 'string') children.push(child);
  return children;
}

/** Outside a catalog, the enclosing key or variable `en` or `ru` sets the language, and other literals are not messages. */
function listLiterals(node: AnyNode, outerPlace: string, outerLanguage: Language | undefined): MessageText[] {
  const name = readDeclaredName(node);
  const place = name === undefined ? outerPlace : appendKey(outerPlace, name);
  const language = outerLanguage ?? asLanguage(name);
  const text = readText(node);
  const nested = listChildren(node).flatMap((child) => listLiterals(child, place, language));
  return language === undefined || text === undefined ? nested : [{ language, place, text }, ...nested];
}

function parseCode(code: string, place: string): AnyNode {
  try {
    return parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  } catch (cause) {
    throw new Error(`Cannot read the code of ${place}`, { cause });
  }
}

/** Lists every literal of a catalog, including its private helpers, or the inline messages of another file. */
export async function readSourceTexts(file: string): Promise<MessageText[]> {
  const source = await readFile(new URL(file, sourceFolder), 'utf8');
  const language = findCatalogLanguage(file);
  if (language === undefined && !/\b(?:en|ru)\s*[:=(]/.test(source)) return [];
  const { code } = await transform(source, { sourcefile: file, loader: file.endsWith('.tsx') ? 'tsx' : 'ts' });
  return listLiterals(parseCode(code, file), `${file}:`, language);
}

/** @throws if a message is neither text nor a function whose code can be read. */
export function listValueTexts(value: unknown, place: string, language: Language): MessageText[] {
  if (typeof value === 'string') return [{ language, place, text: value }];
  if (typeof value === 'function') {
    const code = String(value);
    const isMethod = /^(?!function\b)[\w$]+\(/.test(code);
    return listLiterals(parseCode(isMethod ? `({${code}})` : `(${code})`, place), place, language);
  }
  const hasNoText = typeof value !== 'object' || value === null || value instanceof RegExp;
  if (hasNoText) return [];
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype)
    throw new Error(`Cannot list the messages in ${place}`);
  return Object.entries(value).flatMap(([key, child]) => listValueTexts(child, appendKey(place, key), language));
}

/** Lists what a catalog exports, including the messages that it imports or computes. */
export async function readExportedTexts(file: string): Promise<MessageText[]> {
  const language = findCatalogLanguage(file);
  if (language === undefined) return [];
  const path = `../../../../src/${file.replace(/\.ts$/, '.js')}`;
  return listValueTexts({ ...(await import(path)) }, `${file}:`, language);
}
