import { concurrencyFacts } from './concurrency.js';
import { duplicateFacts } from './duplicates.js';
import { faultFacts } from './faults.js';
import { lossFacts } from './losses.js';
import { relayFacts } from './relays.js';
import { stallFacts } from './stalls.js';

/** Everything that a timeline can show about a service. `verify` sees only the servers, so no fact is about its code. */
export const facts = {
  ...faultFacts,
  ...duplicateFacts,
  ...lossFacts,
  ...relayFacts,
  ...concurrencyFacts,
  ...stallFacts,
};

export type FactName = keyof typeof facts;
