import { type CodeTrace, findPlace } from '../../../simulator/engine/listings/trace-code.js';
import { isEmptyPoll } from '../../../simulator/trace/step-facts.js';
import { eventsOf, type StepEvents } from '../../../simulator/trace/steps.js';
import type { Formatter } from '../formatter.js';
import { listingLines } from '../listing/code-lines.js';

/** Prints each listing once in a report, before the first step that follows it. */
export class NewListings {
  readonly #shownTexts = new Set<string>();

  linesBefore({ events }: StepEvents, code: CodeTrace | undefined, format: Formatter): string[][] {
    if (!code) return [];
    return eventsOf(events, 'operation').flatMap((operation) => {
      const listing = code.listings.get(operation.actor);
      if (
        !listing ||
        this.#shownTexts.has(listing.text) ||
        !findPlace(code, operation)?.isListed ||
        isEmptyPoll(operation)
      )
        return [];
      this.#shownTexts.add(listing.text);
      const names = [...code.listings].flatMap(([name, { text }]) => (text === listing.text ? name : []));
      return [listingLines(names, listing, format)];
    });
  }
}
