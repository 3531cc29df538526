// Loading string-width compiles its emoji patterns, which takes longer than the work of `list`. Latin and Cyrillic text
// never needs it, so it loads on first use.

import { createRequire } from 'node:module';

let measureWidth: ((text: string) => number) | undefined;

export function stringWidth(text: string): number {
  measureWidth ??= createRequire(import.meta.url)('string-width').default as (text: string) => number;
  return measureWidth(text);
}

export async function preloadStringWidth(): Promise<void> {
  measureWidth ??= (await import('string-width')).default;
}
