import type { Service } from './service.js';

/** False if the service may keep state that verify can neither read nor reset: in a helper, or in whatever makes it run alone. */
export function hasOnlyOurState({ parallel, helpers }: Service): boolean {
  return parallel && helpers.length === 0;
}
