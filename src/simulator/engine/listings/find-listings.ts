import type { CodeRole } from '../../programs/inline/commands.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import { processVariant } from '../participants/variant.ts';

export interface Listing {
  readonly text: string;
  readonly role: CodeRole;
  /** Inline code runs. The listing of an actor or of a built-in program only describes what runs. */
  readonly source: 'inline' | 'actor' | 'built-in';
}

/** The code to show for each participant that has any. */
export function findListings(
  scenario: Scenario,
  branch: BranchSpec | undefined,
  variant: string | undefined,
): Map<string, Listing> {
  const listings = new Map<string, Listing>();
  for (const spec of branch?.processes ?? scenario.processes) {
    if (spec.externalHandler) continue;
    const listing = findProcessListing(spec, variant);
    if (listing) listings.set(spec.name, listing);
  }
  for (const { name, listing, consumer } of branch?.actors ?? scenario.actors)
    if (listing)
      listings.set(name, { text: listing.trimEnd(), role: consumer ? 'handler' : 'poller', source: 'actor' });
  return listings;
}

export function findProcessListing(spec: ProcessSpec, variantName: string | undefined): Listing | undefined {
  const { code } = spec.programOptions;
  if (code !== undefined) return { text: code.trimEnd(), role: spec.program as CodeRole, source: 'inline' };
  // In code, the rest of such a name would be a comment.
  if (spec.topic?.includes('--')) return undefined;
  const { variant, programOptions } = processVariant(spec, variantName);
  const lines = variant.listing?.(programOptions, spec.topic);
  return lines && { text: lines.join('\n'), role: spec.consumer ? 'handler' : 'poller', source: 'built-in' };
}
