import { concurrencyFacts } from './concurrency.ts';
import { duplicateFacts } from './duplicates.ts';
import { faultFacts } from './faults.ts';
import { lossFacts } from './losses.ts';
import { relayFacts } from './relays.ts';
import { stallFacts } from './stalls.ts';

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
