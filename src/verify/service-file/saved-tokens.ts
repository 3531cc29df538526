// Collects the credentials among the saved values of all runs, so that reports can mask them. Ids stay readable.

import type { Input, SavedPart } from './service.ts';

/** `auth` also matches `authorization`, but not `author`. */
const credentialName = /token|secret|passw|credential|cookie|session|jwt|bearer|[cx]srf|api.?key|auth(?!or(?!i[sz]))/i;
const longToken = /[\w.~+/=-]{40}/;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
const minTokenLength = 8;

const receivedValues = new WeakMap<SavedPart, Set<string>>();

export function recordSavedValue(part: SavedPart, text: string): void {
  receivedValues.set(part, (receivedValues.get(part) ?? new Set<string>()).add(text));
}

/** Returns the tokens that these inputs have received so far. */
export function listSavedTokens(inputs: readonly Input[]): { readonly name: string; readonly token: string }[] {
  const parts = inputs.flatMap((input) => (input.kind === 'send' ? [] : (input.saves ?? [])));
  return parts.flatMap((part) => {
    const { name, from } = part;
    const isCredential = [name, from, ...findHeadersUsing(name, inputs)].some((candidate) =>
      credentialName.test(candidate),
    );
    return [...(receivedValues.get(part) ?? [])]
      .filter((text) => isCredential || (longToken.test(text) && !uuid.test(text)))
      .flatMap((text) => [text, unwrapToken(text)])
      .filter((token) => token.length >= minTokenLength)
      .map((token) => ({ name, token }));
  });
}

function findHeadersUsing(name: string, inputs: readonly Input[]): string[] {
  return inputs
    .flatMap((input) => (input.kind === 'http' ? Object.entries(input.headers) : []))
    .flatMap(([header, value]) => (value.replace(/\s/g, '').includes(`\${saved.${name}}`) ? header : []));
}

/** Extracts the token from `Bearer TOKEN` or from a cookie, `sid=TOKEN; Path=/`. */
function unwrapToken(text: string): string {
  return /^(?:\w+ |[\w.-]+=)([^\s;]+)(?:;|$)/.exec(text)?.[1] ?? text;
}
