// Repeated inputs, whose copies differ in `${n}`.

import { fillSavedValues } from './saved.js';
import type { HttpInput, Input, SendInput, Template } from './service.js';

export const counterNames: readonly string[] = ['n', 'n.uuid'];

export const counterUuid = (counter: number): string => `00000000-0000-4000-8000-${String(counter).padStart(12, '0')}`;

/** How many copies a long backlog has of this input; 0 if it does not repeat. */
export const repeatCount = (input: Input | undefined): number =>
  input?.kind === 'run' ? 0 : (input?.repeat?.count ?? 0);

/** Returns one copy of an input, counting from 1. If it uses saved values, its strings are still templates. */
export function createCopy<Copy extends SendInput | HttpInput>(template: Copy, counter: number): Copy;
export function createCopy(template: SendInput | HttpInput, counter: number): SendInput | HttpInput {
  const filled = fillCounter(template, counter);
  const { syntax: _, ...withoutSyntax } = filled;
  return filled.uses ? filled : fillSavedValues(withoutSyntax, new Map());
}

function fillCounter(input: SendInput | HttpInput, counter: number): SendInput | HttpInput {
  const text = (template: Template) =>
    template.replace(/(?<!\$)\$\{n(\.uuid)?\}/g, (_, isUuid) => (isUuid ? counterUuid(counter) : String(counter)));
  // As with a saved number, a JSON value that consists of the counter alone loses its quotes.
  const unquote = (json: Template) => json.replace(/(?<!\\)"(\$\{n\})"(?!\s*:)/g, '$1');
  const content = (template: Template | null) =>
    template && text(input.syntax === 'json' ? unquote(template) : template);
  if (input.kind === 'send') {
    const headers = input.headers.map(([name, value]) => [text(name), value && text(value)] as const);
    return { ...input, key: input.key && text(input.key), value: content(input.value), headers };
  }
  const headers = Object.entries(input.headers).map(([name, value]) => [name, text(value)]);
  return { ...input, path: text(input.path), headers: Object.fromEntries(headers), body: content(input.body) };
}
