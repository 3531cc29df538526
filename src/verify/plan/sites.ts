// Where faults can go: the lasting changes that both clean runs make.

import { keyOf } from '../change.js';
import type { Checkpoint } from '../checkpoint.js';
import { kindOf } from '../inputs.js';
import type { Reference } from '../reference.js';
import type { LastingChange, Site } from '../schedule.js';
import type { Service } from '../service-file/service.js';

/** Faults go to at most this many inputs with the same changes, and to this many equal changes of one input. */
const alike = { inputs: 2, changes: 3 };

export interface FoundSite {
  readonly site: Site;
  readonly followsFetch: boolean;
}

export interface Sites {
  /** In the order of the first clean run. */
  readonly byInput: readonly (readonly FoundSite[])[];
  /** The sites that get a number. Their order does not depend on the timing of a relay and a consumer. */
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

/** The first site of each change. */
export function distinct(found: readonly FoundSite[]): Site[] {
  const keys = found.map(({ site }) => keyOf(site.change));
  return found.flatMap(({ site }, at) => (keys.indexOf(keyOf(site.change)) === at ? site : []));
}

/** Whether the change is the work itself, unlike the commit of an offset or of a Kafka transaction. */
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
