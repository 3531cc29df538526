import type { Service } from './service.ts';

/**
 * Returns false if the service may keep state that verify cannot read or reset: in a helper, or in whatever resource
 * requires `parallel: false`.
 */
export function hasNoExternalState({ parallel, helpers }: Service): boolean {
  return parallel && helpers.length === 0;
}
