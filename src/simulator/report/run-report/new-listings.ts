import { type CodeTrace, findCodePosition } from '../../engine/listings/trace-code.ts';
import { isEmptyPoll } from '../../trace/step-facts.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';
import type { Formatter } from '../formatter.ts';
import { groupListings, listingLines } from '../listing/code-lines.ts';

/** Prints each listing once in a report, before the first step that follows it. */
export class NewListings {
  readonly #shownTexts = new Set<string>();
  /** The listings that only folded steps have followed so far, by their text. */
  readonly #postponed = new Map<string, string[]>();

  linesBefore(step: StepEvents, code: CodeTrace | undefined, format: Formatter): string[][] {
    return this.#show(this.#renderNew(step, code, format));
  }

  /** Notes the listings of a folded step. A branch's code may differ in a line that the step does not reach. */
  postpone(step: StepEvents, code: CodeTrace | undefined, format: Formatter): void {
    for (const [text, lines] of this.#renderNew(step, code, format)) this.#postponed.set(text, lines);
  }

  /** The listings that no printed step of the branch has followed. */
  linesAtBranchEnd(): string[][] {
    return this.#show(new Map(this.#postponed));
  }

  #show(listings: ReadonlyMap<string, string[]>): string[][] {
    for (const text of listings.keys()) {
      this.#shownTexts.add(text);
      this.#postponed.delete(text);
    }
    return [...listings.values()];
  }

  #renderNew({ events }: StepEvents, code: CodeTrace | undefined, format: Formatter): Map<string, string[]> {
    const listings = new Map<string, string[]>();
    if (!code) return listings;
    const activeNames = eventsOf(events, 'operation')
      .filter((operation) => findCodePosition(code, operation)?.isListed && !isEmptyPoll(operation))
      .map(({ actor }) => actor);
    const groups = groupListings(code.listings);
    for (const name of new Set(activeNames)) {
      const group = groups.find(({ names }) => names.includes(name));
      if (group && !this.#shownTexts.has(group.listing.text))
        listings.set(group.listing.text, listingLines(group.names, group.listing, format));
    }
    return listings;
  }
}
