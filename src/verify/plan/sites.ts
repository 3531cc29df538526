// Finds the fault points: the side effects that occur in both baseline runs.

import { keyOf } from '../change.js';
import type { Checkpoint } from '../checkpoint.js';
import { kindOf } from '../inputs.js';
import type { Reference } from '../reference.js';
import type { LastingChange, Site } from '../schedule.js';
import type { Service } from '../service-file/service.js';

/**
 * Faults are injected into at most this many inputs with the same side effects, and this many identical side effects
 * per input.
 */
const alike = { inputs: 2, changes: 3 };

export interface FoundSite {
  readonly site: Site;
  readonly followsFetch: boolean;
}

export interface Sites {
  /** The fault points of each input, in the order of the first baseline run. */
  readonly byInput: readonly (readonly FoundSite[])[];
  /** The fault points that get numbered schedules. Their order does not depend on relay or consumer timing. */
  readonly chosen: readonly FoundSite[];
}

export function sitesOf(service: Service, reference: Reference): Sites {
  const byInput = service.input.map((_, input) => {
    const [one, other] = reference.plays.map(({ checkpoints }) => sitesIn(checkpoints[input + 1], input, reference));
    const inOther = new Set(other?.map(({ site }) => nameOf(site)));
    return (one ?? []).filter(({ site }) => inOther.has(nameOf(site)));
  });
  const seen = new Map<string, number>();
  const chosen = byInput.flatMap((found, index) => {
    const sorted = sortedSites(found).filter(({ site }) => site.occurrence <= alike.changes);
    const shape = JSON.stringify([kindOf(service.input[index]), sorted.map(({ site }) => nameOf(site))]);
    seen.set(shape, (seen.get(shape) ?? 0) + 1);
    return (seen.get(shape) ?? 0) <= alike.inputs ? sorted : [];
  });
  return { byInput, chosen };
}

export function sortedSites(found: readonly FoundSite[]): FoundSite[] {
  return found.toSorted((one, other) => (nameOf(one.site) < nameOf(other.site) ? -1 : 1));
}

/** Returns the first fault point of each distinct side effect. */
export function distinct(found: readonly FoundSite[]): Site[] {
  const keys = found.map(({ site }) => keyOf(site.change));
  return found.flatMap(({ site }, at) => (keys.indexOf(keyOf(site.change)) === at ? site : []));
}

/**
 * Whether the side effect is a database commit, a produce or a call, as opposed to an offset or Kafka transaction
 * commit.
 */
export const isWork = ({ kind }: LastingChange): boolean => kind === 'commit' || kind === 'produce' || kind === 'call';

export function isBackground(change: LastingChange, { idleWrites }: Pick<Reference, 'idleWrites'>): boolean {
  return change.kind === 'commit' && change.writes.every(({ table }) => idleWrites.includes(table));
}

function nameOf({ change, occurrence }: Site): string {
  return `${keyOf(change)} ${occurrence}`;
}

function sitesIn(checkpoint: Checkpoint | undefined, input: number, reference: Reference): FoundSite[] {
  const changes = checkpoint?.changes.filter(({ change }) => !isBackground(change, reference)) ?? [];
  const counts = new Map<string, number>();
  return changes.map(({ change, followsFetch }, at) => {
    const occurrence = (counts.get(keyOf(change)) ?? 0) + 1;
    counts.set(keyOf(change), occurrence);
    return { site: { change, input, occurrence, next: changes[at + 1]?.change ?? null }, followsFetch };
  });
}
