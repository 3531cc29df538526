import { type CodeTrace, findCodePosition } from '../../../simulator/engine/listings/trace-code.js';
import { isEmptyPoll } from '../../../simulator/trace/step-facts.js';
import { eventsOf, type StepEvents } from '../../../simulator/trace/steps.js';
import type { Formatter } from '../formatter.js';
import { groupListings, listingLines } from '../listing/code-lines.js';

/** Prints each listing once in a report, before the first step that follows it. */
export class NewListings {
  readonly #shownTexts = new Set<string>();

  linesBefore({ events }: StepEvents, code: CodeTrace | undefined, format: Formatter): string[][] {
    if (!code) return [];
    const activeNames = eventsOf(events, 'operation')
      .filter((operation) => findCodePosition(code, operation)?.isListed && !isEmptyPoll(operation))
      .map(({ actor }) => actor);
    const groups = groupListings(code.listings);
    return activeNames.flatMap((name) => {
      const group = groups.find(({ names }) => names.includes(name));
      if (!group || this.#shownTexts.has(group.listing.text)) return [];
      this.#shownTexts.add(group.listing.text);
      return [listingLines(group.names, group.listing, format)];
    });
  }
}
