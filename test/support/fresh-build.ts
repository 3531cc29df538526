// Global setup. Builds `dist` if it is stale.

import { buildIfStale } from './build.ts';

export default function setup(): void {
  const failure = buildIfStale();
  if (failure) throw new Error(failure);
}
