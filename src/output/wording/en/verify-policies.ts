import type { PolicyWarning } from '../../../verify/model/policy.js';

/** Messages for the warnings about behavior that may be intended. */
export const policies = {
  observed(warning: PolicyWarning): string {
    switch (warning.name) {
      case 'head-of-line':
        return `Unrelated work waited ${Math.round(warning.milliseconds / 1000)} s for the slow operation. Nothing was lost.`;
      case 'stops-on-fetch-error':
        return `The process ${warning.process} exited instead of retrying the fetch.`;
      case 'stops-after-retention':
        return `The process ${warning.process} exits at every start, so the remaining records are not processed.`;
    }
  },
  fixes: {
    'head-of-line': 'Set a timeout on the operation, or process different keys independently.',
    'stops-on-fetch-error': 'Retry the fetch with a backoff. Brokers return such errors during routine leader changes.',
    'stops-after-retention':
      'Handle OFFSET_OUT_OF_RANGE: raise an alert, and continue from the earliest offset (auto.offset.reset=earliest).',
  } satisfies Record<PolicyWarning['name'], string>,
};
