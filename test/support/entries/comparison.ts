// Compares the result of `explore --entry --thorough` with the stored findings of `verify`.

import { readFileSync } from 'node:fs';
import { expect, type TestContext } from 'vitest';
import { parse } from 'yaml';
import { type ExplorationResult, exploreScenario } from '../../../src/index.ts';
import { type Findings, hashSources, readFindings, serviceFile } from './services.ts';

/** Why only the search finds a violation, by invariant. */
type Reasons = Readonly<Record<string, string>>;

export const searchOnlyReasons: Readonly<Record<string, Reasons>> = parse(
  readFileSync(new URL('search-only.yaml', import.meta.url), 'utf8'),
);

/** The invariant that corresponds to each finding code of `verify`. */
export const invariantByCode: Readonly<Record<string, string>> = {
  lost: 'no-lost-event',
  // In these services, half-done work is a row without its event, or an event whose order has no row.
  'half-done': 'no-lost-event',
  doubled: 'one-row-per-event',
  'needs-restart': 'drained',
};

/** Custom invariants, by the built-in one that they stand for in a scenario without a topic. */
const builtInByCustom: Readonly<Record<string, string>> = { 'booked-once': 'one-row-per-event' };

export function findDisagreements(
  { bugs }: Pick<Findings, 'bugs'>,
  { verdict, violated: names }: Pick<ExplorationResult, 'verdict' | 'violated'>,
  reasons: Reasons = {},
): string[] {
  const violated = names.map((name) => builtInByCustom[name] ?? name);
  const confirmed = [...new Set(bugs.map(({ code }) => invariantByCode[code] ?? code))];
  const missed = confirmed.filter((invariant) => !violated.includes(invariant));
  const searchOnly = violated.filter((invariant) => !confirmed.includes(invariant));
  const unexplained = searchOnly.filter((invariant) => !reasons[invariant]);
  const obsolete = Object.keys(reasons).filter((invariant) => !searchOnly.includes(invariant));
  return [
    ...(verdict === 'inconclusive' ? ['The search is inconclusive.'] : []),
    ...missed.map((invariant) => `verify confirmed a violation of ${invariant}, but the search missed it.`),
    ...unexplained.map((invariant) => `Only the search violates ${invariant}, and search-only.yaml has no reason.`),
    ...obsolete.map((invariant) => `The reason for ${invariant} in search-only.yaml no longer applies.`),
  ];
}

export function expectCurrentFindings(name: string): void {
  const advice = `The findings are stale. Run: npm run generate:entry-findings -- -t ${name}`;
  expect(readFindings(name).sources, advice).toBe(hashSources(name));
}

/** The search stops at a leaked client, whereas `verify` sees the stall that follows. */
function toStall(error: Error): Pick<ExplorationResult, 'verdict' | 'violated' | 'text'> {
  if (!error.message.includes('leaked a client')) throw error;
  return { verdict: 'violated', violated: ['drained'], text: error.message };
}

export async function expectAgreement(name: string, { signal }: TestContext, depth?: number): Promise<void> {
  expectCurrentFindings(name);
  const result = await exploreScenario(serviceFile(name, 'scenario.yaml'), {
    entries: { service: serviceFile(name, 'index.cjs') },
    thorough: true,
    depth,
    signal,
  }).catch(toStall);
  expect(findDisagreements(readFindings(name), result, searchOnlyReasons[name]), result.text).toEqual([]);
}
