// A value from an env file or the shell is private. It travels through all stages of a draft as an opaque token, and
// ends as a reference. A stage may `reveal` a text to decide something, but must write only the text with its tokens.

import { isAbsolute, resolve } from 'node:path';

export interface PrivateValue {
  readonly value: string;
  /** The template that stands for the value in the draft. */
  readonly template: string;
}

// Unicode reserves these code points for a program's internal use.
const token = /\ufdd0(\d+)\ufdd1/g;
const tokenOrCharacter = /\ufdd0\d+\ufdd1|./gs;
/** Precedes a token that holds an absolute path, which `node:path` cannot see. */
const rootMark = '\ufdd2';

export const replaceTokens = (text: string, replacement: string): string => text.replace(token, replacement);
export const isPrivate = (text: string): boolean => text.search(token) >= 0;

/** Returns the absolute path in which `path` ends, if it comes from a private value. */
export function findPrivateRoot(path: string): string | undefined {
  return path.includes(rootMark) ? path.slice(path.lastIndexOf(rootMark) + 1) : undefined;
}

export class PrivateValues {
  readonly #values: PrivateValue[] = [];

  /** Returns the token for a value. */
  conceal(value: string, template: string): string {
    const known = this.#values.findIndex((other) => other.template === template && other.value === value);
    return `\ufdd0${known < 0 ? this.#values.push({ value, template }) - 1 : known}\ufdd1`;
  }

  find(text: string): PrivateValue[] {
    return [...text.matchAll(token)].flatMap(([, index]) => this.#values[Number(index)] ?? []);
  }

  reveal(text: string): string {
    return text.replace(token, (_, index) => this.#values[index]?.value ?? '');
  }

  toReferences(text: string): string {
    return text.replace(token, (_, index) => this.#values[index]?.template ?? '');
  }

  /** Returns the part of `text` that reveals as `part`, or undefined if that would split a private value. */
  excerpt(text: string, part: string): string | undefined {
    if (part === '') return '';
    const units = text.match(tokenOrCharacter) ?? [];
    const offsets = [0];
    for (const unit of units) offsets.push((offsets.at(-1) ?? 0) + this.reveal(unit).length);
    const revealed = this.reveal(text);
    const start = offsets.findLast(
      (offset) => revealed.startsWith(part, offset) && offsets.includes(offset + part.length),
    );
    if (start === undefined) return undefined;
    return units.slice(offsets.indexOf(start), offsets.indexOf(start + part.length)).join('');
  }

  resolvePath(folder: string, path: string): string {
    if (!isAbsolute(path) && isAbsolute(this.reveal(path))) return this.resolvePath(folder, rootMark + path);
    const resolved = resolve(folder, path);
    const exact = resolve(folder, path.replace(/(?<=^|\/)\.\.(?=\/|$)/g, this.conceal('..', '..')));
    // `..` removes a whole token, which may hold several segments.
    return this.revealPath(resolved) === this.revealPath(exact) ? resolved : exact;
  }

  revealPath(path: string): string {
    return resolve(this.reveal(findPrivateRoot(path) ?? path));
  }
}
