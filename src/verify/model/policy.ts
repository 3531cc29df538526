// Behavior under a fault that loses no data and may be intended. It is a warning unless the service file declares it.

import { policies, type Service } from '../service-file/service.js';

export type PolicyWarning =
  /** Unrelated work waited for one write or call, which stalled for `milliseconds`. */
  | { readonly name: 'head-of-line'; readonly milliseconds: number }
  /** A killed member of the group would keep its partitions for its session timeout, in `milliseconds`. */
  | { readonly name: 'long-session'; readonly group: string; readonly milliseconds: number }
  /** `process` is the one that exited, or null if the service keeps running without consuming. `log` says why. */
  | { readonly name: 'stops-on-fetch-error'; readonly process: string | null; readonly log?: readonly string[] }
  | { readonly name: 'stops-after-retention'; readonly process: string | null; readonly log?: readonly string[] };

export function isIntended({ intended = [] }: Service, name: PolicyWarning['name']): boolean {
  return intended.includes(name);
}

/** Returns the service file line that declares the behavior as intended. */
export function policyLine({ name }: PolicyWarning): string {
  return `${policies[name].key}: ${policies[name].value}`;
}
