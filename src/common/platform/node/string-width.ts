// Loading string-width compiles its emoji patterns, which takes longer than the work of `list`. Latin and Cyrillic text
// never needs it, so it loads on first use.

import { createRequire } from 'node:module';

let loaded: ((text: string) => number) | undefined;

export function stringWidth(text: string): number {
  loaded ??= createRequire(import.meta.url)('string-width').default as (text: string) => number;
  return loaded(text);
}

export async function preloadStringWidth(): Promise<void> {
  loaded ??= (await import('string-width')).default;
}
