// Groups schedules that appear to have the same root cause into one bug.

import { present } from '../../../common/base/assert.js';
import { groupBy } from '../../../verify/judge/groups.js';
import type { CleanRun, Played } from '../../../verify/result.js';
import { overlaps, type Schedule, triggerOf } from '../../../verify/schedule.js';
import type { KnownBug } from '../../../verify/service-file/service.js';
import { tablesNamed } from '../../../verify/statement.js';
import { cureOf, cureOfFate } from './cure.js';
import type { Cure } from './cure-lessons.js';
import { acceptedBy } from './known.js';
import { type Weight, weightOf } from './outcome.js';
import { findingIn, harmOf, placesOf } from './symptoms.js';
import type { Subject } from './view.js';

/** One report entry: a failure, a warning about a difference, a suspected bug or a known bug. */
export interface FoundBug {
  /** The schedules that reproduce the bug, in plan order. */
  readonly shown: readonly Played[];
  /** The schedule that demonstrates the bug most simply. */
  readonly clearest: Played;
  readonly cure: Cure | null;
  readonly weight: Exclude<Weight, 'passed'>;
  /** The `known` entry in the service file that accepts this bug. */
  readonly known: KnownBug | null;
}

interface Symptom {
  readonly played: Played;
  readonly harm: string;
  readonly cure: Cure | null;
  readonly trigger: ReturnType<typeof triggerOf>;
  /** The tables, topics and stubs that differ. `faultedPlaces` are those that the fault hit. */
  readonly places: readonly string[];
  readonly met: readonly string[];
}

const order: readonly FoundBug['weight'][] = ['failed', 'inconclusive', 'warning', 'known'];

/** Groups schedule results into bugs, failures first. */
export function bugsOf(played: readonly Played[], clean: CleanRun | null, subject: Subject): FoundBug[] {
  if (!clean) return [];
  const symptoms = played.flatMap((each) => symptomOf(each, clean, subject) ?? []);
  // A warning and a failure are never grouped together.
  const groups = [
    ...groupBy(symptoms, ({ played: each, harm }) => (wouldFail(each) ? 'failed' : harm)).values(),
  ].flatMap(groupsOf);
  const shown = groups.map((group) => played.filter((each) => group.some((symptom) => symptom.played === each)));
  const accepted = acceptedBy(subject.service.known, shown);
  const bugs = groups.map((group, at): FoundBug => {
    const [own, known] = [shown[at] ?? [], accepted[at] ?? null];
    const { played: clearest, cure } = clearestOf(group);
    return { shown: own, clearest, cure, weight: known ? 'known' : worstOf(own), known };
  });
  return order.flatMap((weight) => bugs.filter((bug) => bug.weight === weight));
}

/** Returns the schedule's severity, or `known` if the service file accepts its bug. */
export function weightAmong(bugs: readonly FoundBug[], played: Played): Weight {
  const isKnown = bugs.some(({ known, shown }) => known && shown.includes(played));
  return isKnown && weightOf(played) !== 'inconclusive' ? 'known' : weightOf(played);
}

function worstOf(shown: readonly Played[]): FoundBug['weight'] {
  const weights = shown.map(weightOf);
  return weights.includes('failed') ? 'failed' : weights.includes('warning') ? 'warning' : 'inconclusive';
}

/** Whether the schedule fails, or would fail if its difference were confirmed. */
export function wouldFail(played: Played): boolean {
  const { outcome } = played;
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : null;
  return weightOf(finding ? { ...played, outcome: { kind: 'finding', finding } } : played) === 'failed';
}

function symptomOf(played: Played, clean: CleanRun, subject: Subject): Symptom | null {
  const finding = findingIn(played);
  if (weightOf(played) === 'passed' || (!finding && played.outcome.kind !== 'poison')) return null;
  return {
    ...{ played, harm: harmOf(played), trigger: triggerOf(played.schedule) },
    cure: finding ? cureOf(played, finding, clean, subject) : cureOfFate(played),
    places: placesOf(played),
    met: placesMet(played.schedule, clean),
  };
}

function placesMet({ faults }: Schedule, { sites }: CleanRun): string[] {
  const fault = faults.at(-1);
  if (fault && 'site' in fault) {
    const { change } = fault.site;
    if (change.kind === 'commit') return change.writes.map(({ table }) => table);
    return [change.kind === 'call' ? change.stub : 'topic' in change ? change.topic : change.kind];
  }
  const tables = sites.flatMap(({ change }) =>
    change.kind === 'commit' ? change.writes.map(({ table }) => table) : [],
  );
  return fault && 'shape' in fault ? tablesNamed(fault.shape ?? '', tables) : [];
}

const shared = (one: readonly string[], other: readonly string[]) => one.filter((each) => other.includes(each)).length;

const differAlike = (one: Symptom, other: Symptom): boolean =>
  shared(one.places, other.places) > 0 || one.places.length === 0 || other.places.length === 0;

/**
 * Two findings are the same bug if they have the same suggested fix, or the same outcome from the same kind of fault at
 * the same place. If merely repeating an input duplicates work, that duplication under any fault is the same bug.
 */
function isOneMistake(one: Symptom, other: Symptom): boolean {
  if (!differAlike(one, other)) return false;
  if (one.cure !== null && one.cure === other.cure) return true;
  if (one.harm !== other.harm) return false;
  if (one.harm === 'doubled' && [one.trigger, other.trigger].includes('repeat')) return true;
  return one.trigger === other.trigger && shared(one.met, other.met) > 0;
}

function groupsOf(symptoms: readonly Symptom[]): Symptom[][] {
  let groups: Symptom[][] = [];
  for (const symptom of symptoms.filter(({ cure }) => cure !== null)) {
    const joined = groups.filter((group) => group.some((other) => isOneMistake(symptom, other)));
    const [first = []] = joined;
    first.push(...joined.slice(1).flat(), symptom);
    groups =
      joined.length > 0 ? groups.filter((group) => group === first || !joined.includes(group)) : [...groups, first];
  }
  // A finding without a suggested fix joins the most similar group, and never merges two groups.
  for (const symptom of symptoms.filter(({ cure }) => cure === null)) {
    const likenesses = groups.map((group) => Math.max(...group.map((other) => likenessOf(symptom, other))));
    const best = Math.max(0, ...likenesses);
    if (best > 0) groups[likenesses.indexOf(best)]?.push(symptom);
    else groups.push([symptom]);
  }
  return groups;
}

/**
 * Scores how similar two findings are; 0 if they cannot be the same bug. A finding caused by overlap alone is never
 * grouped with one caused by a fault.
 */
function likenessOf(one: Symptom, other: Symptom): number {
  const isPlain = ({ trigger, played }: Symptom) =>
    trigger === 'overlap' && played.schedule.faults.every(({ kind }) => kind === 'delay');
  if (one.harm !== other.harm || !differAlike(one, other)) return 0;
  if (isPlain(one) && other.trigger !== 'overlap' && other.trigger !== 'repeat') return 0;
  const both = shared(one.places, other.places);
  const ofPlaces = (both + 1) / (one.places.length + other.places.length - both + 1);
  return ofPlaces + Number(isOneMistake(one, other)) + Number(one.trigger === other.trigger) / 10;
}

/**
 * Picks the schedule to show. In order of priority, it prefers one that is confirmed, has no overlap, has the most
 * common suggested fix, and involves one input and one fault.
 */
function clearestOf(group: readonly Symptom[]): Symptom {
  const costsOf = ({ played, cure, trigger }: Symptom) => [
    Number(played.outcome.kind === 'out-of-time'),
    Number(trigger === 'overlap'),
    cure === null ? 0 : -group.filter((other) => other.cure === cure).length,
    Number(overlaps(played.schedule.feed)) + Math.max(1, played.schedule.faults.length),
    played.happenings.filter(({ kind }) => kind !== 'broker' && kind !== 'service').length,
  ];
  const compare = (one: Symptom, other: Symptom) =>
    costsOf(one)
      .map((cost, at) => cost - (costsOf(other)[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0;
  return present(group.toSorted(compare)[0], 'finding');
}
