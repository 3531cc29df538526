// Matches the `known` entries of a service file against the bugs that were found.

import type { ScheduleResult } from '../model/result.js';
import { scheduleTrigger } from '../model/schedule.js';
import { type KnownBug, knownOutcomes, triggers } from '../service-file/service.js';
import { knownNameByOutcome } from './known-names.js';
import { differingSinks, impactName, scheduleFinding } from './symptoms.js';

/** Returns the narrowest `known` entry that accepts these schedules, or null if none can. */
export function toKnownBug(results: readonly ScheduleResult[]): KnownBug | null {
  const outcomes = knownOutcomes.filter((name) =>
    results.some((result) => knownNameByOutcome[impactName(result)] === name),
  );
  const after = triggers.filter((name) => results.some(({ schedule }) => scheduleTrigger(schedule) === name));
  if (outcomes.length === 0) return null;
  const sinks = [...new Set(results.flatMap(differingSinks))].sort();
  // `in` also accepts a subset of its sinks. So an entry for work that is stuck in a queue would accept its loss too.
  const pending = sinks.filter((table) => results.every((result) => scheduleFinding(result)?.pending?.includes(table)));
  return { is: outcomes, in: sinks, ...(pending.length > 0 && { pending }), after };
}

/**
 * Scores how closely a `known` entry matches the schedules: the fraction of the entry that they use, or 0 if it does
 * not cover all their symptoms.
 */
export function matchScore(entry: KnownBug, results: readonly ScheduleResult[]): number {
  const narrowestEntry = toKnownBug(results);
  if (entry.pending?.some((table) => !narrowestEntry?.pending?.includes(table))) return 0;
  const keys = ['is', 'in', 'after'] as const;
  const coversAllValues = (key: (typeof keys)[number]) =>
    narrowestEntry?.[key].every((item) => (entry[key] as readonly string[]).includes(item));
  const size = (known: KnownBug) => keys.reduce((sum, key) => sum + new Set(known[key]).size, 0);
  return narrowestEntry && keys.every(coversAllValues) ? size(narrowestEntry) / size(entry) : 0;
}

/**
 * Returns the `known` entry that accepts each bug, given as a list of its schedules. An entry accepts only its best
 * match.
 */
export function matchKnownBugs(
  entries: readonly KnownBug[],
  bugs: readonly (readonly ScheduleResult[])[],
): (KnownBug | null)[] {
  const entryByBug: (KnownBug | null)[] = bugs.map(() => null);
  const pairs = entries.flatMap((entry) =>
    bugs.map((results, bugIndex) => ({ entry, bugIndex, score: matchScore(entry, results) })),
  );
  for (const { entry, bugIndex, score } of pairs.sort((one, other) => other.score - one.score))
    if (score > 0 && entryByBug[bugIndex] === null && !entryByBug.includes(entry)) entryByBug[bugIndex] = entry;
  return entryByBug;
}

/** Whether the entry has the result's outcome and sinks, whatever its triggers. */
export function isCoveredBy(entry: KnownBug, result: ScheduleResult): boolean {
  return matchScore({ ...entry, after: triggers }, [result]) > 0;
}

/**
 * Returns an entry that accepts the schedule on its own: under the alias of its diagnosis or, for a mix of random
 * faults, whatever its triggers.
 */
export function matchAlone(entries: readonly KnownBug[], result: ScheduleResult): KnownBug | null {
  if (!scheduleFinding(result) || !knownNameByOutcome[impactName(result)]) return null;
  const accepts = (entry: KnownBug) => {
    const renamed = renameAlias(entry, result);
    if (result.schedule.workload.way === 'stress') return isCoveredBy(renamed ?? entry, result);
    return renamed !== null && matchScore(renamed, [result]) > 0;
  };
  return entries.find(accepts) ?? null;
}

/** If the entry calls the result's outcome what an earlier release called it, returns it with the current name. */
export function renameAlias(entry: KnownBug, result: ScheduleResult): KnownBug | null {
  const finding = scheduleFinding(result);
  const name = knownNameByOutcome[impactName(result)];
  if (!finding || !name) return null;
  const { diagnosis, formerNames = [] } = finding;
  const aliases = [
    diagnosis.name === 'half-done' && diagnosis.alias && knownNameByOutcome[diagnosis.alias],
    ...formerNames,
  ];
  return entry.is.some((outcome) => aliases.includes(outcome)) ? { ...entry, is: [name] } : null;
}
