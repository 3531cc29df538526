// Repeated inputs, whose copies differ in `${n}`.

import { fillSavedValues } from './saved.ts';
import type { HttpInput, Input, SendInput, Template } from './service.ts';

export const counterNames: readonly string[] = ['n', 'n.uuid'];

/** `${n}` or `${n.uuid}`, unless it is escaped as `$${n}`. */
const counterReference = /(?<!\$)\$\{n(\.uuid)?\}/g;
/** `"${n}"` as a whole JSON string that is not a key. */
const quotedCounter = /(?<!\\)"(\$\{n\})"(?!\s*:)/g;

export const counterUuid = (counter: number): string => `00000000-0000-4000-8000-${String(counter).padStart(12, '0')}`;

/** How many copies a long backlog has of this input; 0 if it does not repeat. */
export const repeatCount = (input: Input | undefined): number =>
  input?.kind === 'run' ? 0 : (input?.repeat?.count ?? 0);

/** Returns one copy of an input, counting from 1. If it uses saved values, its strings are still templates. */
export function createCopy<Copy extends SendInput | HttpInput>(template: Copy, counter: number): Copy;
export function createCopy(template: SendInput | HttpInput, counter: number): SendInput | HttpInput {
  const filled = fillCounter(template, counter);
  const { syntax: _, ...withoutSyntax } = filled;
  const needsSavedValues = filled.savedValueNames !== undefined;
  // Filling in no values only unescapes the templates.
  return needsSavedValues ? filled : fillSavedValues(withoutSyntax, new Map());
}

function fillCounter(input: SendInput | HttpInput, counter: number): SendInput | HttpInput {
  const fillText = (template: Template) =>
    template.replace(counterReference, (_, isUuid) => (isUuid ? counterUuid(counter) : String(counter)));
  // As with a saved number, a JSON value that consists of the counter alone loses its quotes.
  const unquote = (json: Template) => json.replace(quotedCounter, '$1');
  const fillContent = (template: Template | null) =>
    template && fillText(input.syntax === 'json' ? unquote(template) : template);
  if (input.kind === 'send') {
    const headers = input.headers.map(([name, value]) => [fillText(name), value && fillText(value)] as const);
    return { ...input, key: input.key && fillText(input.key), value: fillContent(input.value), headers };
  }
  const headers = Object.entries(input.headers).map(([name, value]) => [name, fillText(value)]);
  return { ...input, path: fillText(input.path), headers: Object.fromEntries(headers), body: fillContent(input.body) };
}
