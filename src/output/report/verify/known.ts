// The lines of `known` in a service file, and the bugs that they accept.

import type { Played } from '../../../verify/result.js';
import { triggerOf } from '../../../verify/schedule.js';
import { type KnownBug, knownOutcomes, outcomeAliases, triggers } from '../../../verify/service-file/service.js';
import { yamlText } from './addition.js';
import { harmOf, placesOf } from './symptoms.js';

/** The narrowest line that accepts these schedules; null if no line can. */
export function knownOf(shown: readonly Played[]): KnownBug | null {
  const is = knownOutcomes.filter((name) => shown.some((each) => harmOf(each) === name));
  const after = triggers.filter((name) => shown.some(({ schedule }) => triggerOf(schedule) === name));
  return is.length > 0 ? { is, in: [...new Set(shown.flatMap(placesOf))].sort(), after } : null;
}

export function knownText(known: KnownBug): string {
  const listed = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);
  const outcomes = known.is.map((code) => outcomeAliases.get(code) ?? code);
  const places = known.in.length > 0 ? [`in: ${listed(known.in.map(yamlText))}`] : [];
  return `{ ${[`is: ${listed(outcomes)}`, ...places, `after: ${listed(known.after)}`].join(', ')} }`;
}

/** 0 unless the line covers everything that the schedules show. Otherwise, the share of the line that they need. */
export function fitOf(line: KnownBug, shown: readonly Played[]): number {
  const needed = knownOf(shown);
  const keys = ['is', 'in', 'after'] as const;
  const covers = (key: (typeof keys)[number]) =>
    needed?.[key].every((item) => (line[key] as readonly string[]).includes(item));
  const size = (known: KnownBug) => keys.reduce((sum, key) => sum + new Set(known[key]).size, 0);
  return needed && keys.every(covers) ? size(needed) / size(line) : 0;
}

/** For each bug, given as its schedules, the line that accepts it. A line accepts only the bug that fits it best. */
export function acceptedBy(lines: readonly KnownBug[], bugs: readonly (readonly Played[])[]): (KnownBug | null)[] {
  const accepted: (KnownBug | null)[] = bugs.map(() => null);
  const pairs = lines.flatMap((line) => bugs.map((shown, at) => ({ line, at, fit: fitOf(line, shown) })));
  for (const { line, at, fit } of pairs.sort((one, other) => other.fit - one.fit))
    if (fit > 0 && accepted[at] === null && !accepted.includes(line)) accepted[at] = line;
  return accepted;
}
