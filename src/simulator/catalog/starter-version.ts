// The browser page also imports this file, so it must not use `platform`.

import { hashJson } from './questions.ts';

/**
 * Identifies the starter code and schemas of a challenge, whatever their order and layout. Browsers store it with a
 * student's work, so it must stay the same in later releases.
 */
export function computeStarterVersion(parts: readonly { readonly id: string; readonly start: string }[]): string {
  return hashJson(parts.map(({ id, start }) => `${id} ${start.trim().replace(/\s+/g, ' ')}`).sort());
}
