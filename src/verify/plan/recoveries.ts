// Plans recovery schedules, which inject a second fault at a side effect that occurs only after a first fault.

import { changeOf, keyOf } from '../change.js';
import type { Reference } from '../reference.js';
import type { CleanRun, Played } from '../result.js';
import { inputOf, type LastingChange, type Schedule, siteOf } from '../schedule.js';
import { isBackground, isWork } from './sites.js';

const secondFaults = { a: 'kill', d: 'error' } as const;
const mostChanges = 3;

/** Returns the id of the schedule that a recovery schedule extends. Other ids are returned unchanged. */
export const parentOf = (id: string): string => id.replace(/\+\d+[a-z]$/, '');

export const mayRecover = ({ kind }: Schedule): boolean => ['error', 'outage', 'statement', 'poison'].includes(kind);

/**
 * Plans schedules such as `3d+1a`, which is `3d` plus a kill at the first side effect of its recovery. Unless
 * `inEverySchedule` is set, a side effect gets second faults only in the first schedule where it occurs.
 */
export function recoveriesOf(
  played: readonly Played[],
  clean: CleanRun,
  reference: Reference,
  inEach: boolean,
): Schedule[] {
  const taken = new Set<string>();
  return played.flatMap((each) => {
    const { id, feed, faults } = each.schedule;
    const changes = recoveryOf(each, clean).filter((change) => !isBackground(change, reference));
    return changes.slice(0, mostChanges).flatMap((change, at): Schedule[] => {
      const [first] = faults;
      if (!first || (taken.has(keyOf(change)) && !inEach)) return [];
      taken.add(keyOf(change));
      const site = { change, input: inputOf(first), occurrence: 1, next: null };
      return Object.entries(secondFaults).map(([letter, kind]) => ({
        ...{ id: `${id}+${at + 1}${letter}`, kind: 'recovery', feed },
        faults: [first, { kind, site }],
      }));
    });
  });
}

/**
 * Returns the side effects that never occur in the baseline, and the relay's outbox writes between a failed send and
 * its retry.
 */
function recoveryOf({ schedule, outcome, happenings }: Played, { sites, outboxes }: CleanRun): LastingChange[] {
  const isParked = outcome.kind === 'finding' && outcome.finding.diagnosis.name === 'parked';
  if (!mayRecover(schedule) || !(isParked || outcome.kind === 'same' || outcome.kind === 'poison')) return [];
  const first = happenings.findIndex(
    ({ kind }) => kind === 'fault' || kind === 'statement-fault' || kind === 'garbage',
  );
  const changes = happenings.slice(first + 1).flatMap((each) => changeOf(each) ?? []);
  const keys = changes.map(keyOf);
  const usual = new Set(sites.map(({ change }) => keyOf(change)));
  const failed = siteOf(schedule)?.change;
  const sentAt = failed?.kind === 'produce' || failed?.kind === 'call' ? keys.indexOf(keyOf(failed)) : 0;
  const isRelease = (change: LastingChange, at: number) =>
    (sentAt < 0 || at < sentAt) &&
    change.kind === 'commit' &&
    change.writes.every(({ table }) => outboxes.includes(table));
  return changes.filter(
    (change, at) =>
      isWork(change) && keys.indexOf(keyOf(change)) === at && (!usual.has(keyOf(change)) || isRelease(change, at)),
  );
}
