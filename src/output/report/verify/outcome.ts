// Names and describes the outcome of one schedule.

import type { Fate, Finding, Played } from '../../../verify/result.js';
import type { VerifyWording } from '../../wording/en/verify.js';
import { scheduleText } from './phrases.js';
import type { View } from './view.js';

export type OutcomeName = keyof VerifyWording['names'] | 'same';

/**
 * `warning` and `known` count as neither passed nor failed. `known` can be assigned only after the schedules are
 * grouped into bugs.
 */
export type Weight = 'passed' | 'failed' | 'warning' | 'inconclusive' | 'known';

const fateNames = { blocks: 'blocked', drops: 'dropped', parks: 'kept' } as const;

export function nameOf({ outcome, questions }: Played): OutcomeName {
  if (outcome.kind === 'finding') return outcome.finding.diagnosis.name;
  if (outcome.kind === 'poison') return fateNames[outcome.fate.name];
  if (outcome.kind === 'out-of-time' && outcome.unconfirmed) return 'suspected';
  return outcome.kind === 'same' && questions.length > 0 ? 'question' : outcome.kind;
}

export const weights: Readonly<Record<OutcomeName, Weight>> = {
  lost: 'failed',
  doubled: 'failed',
  'half-done': 'failed',
  stuck: 'failed',
  different: 'failed',
  reordered: 'warning',
  parked: 'warning',
  blocked: 'warning',
  dropped: 'warning',
  interleaved: 'warning',
  'needs-restart': 'warning',
  question: 'warning',
  'not-confirmed': 'warning',
  'not-fired': 'warning',
  impossible: 'warning',
  suspected: 'inconclusive',
  'out-of-time': 'inconclusive',
  kept: 'passed',
  'no-occasion': 'passed',
  same: 'passed',
};

export function weightOf(played: Played): Weight {
  const { outcome } = played;
  if (outcome.kind === 'poison' && outcome.isMeant) return 'passed';
  const diagnosis = outcome.kind === 'finding' ? outcome.finding.diagnosis : null;
  return diagnosis?.name === 'reordered' && diagnosis.isForbidden ? 'failed' : weights[nameOf(played)];
}

export function styleOf(weight: Weight, { paint }: View) {
  const colour = weight === 'passed' ? paint.good : weight === 'failed' ? paint.bad : paint.warning;
  return { sign: { passed: '✓', failed: '✗', warning: '!', known: '!', inconclusive: '○' }[weight], colour };
}

/** `sameAsId` is the id of an earlier schedule with the same bug. */
export function outcomeSentence(played: Played, view: View, like?: string): string {
  const { schedule, happenings } = played;
  const { words } = view;
  const name = nameOf(played);
  if (name === 'same') return words.story.page.same;
  const id = like === undefined ? schedule.id : `${schedule.id}, ${words.like(like)}`;
  return `${words.names[name]} (${id}): ${scheduleText(schedule, view, like === undefined ? happenings : [])}`;
}

export function outcomeHeading(played: Played, view: View, like?: string): string[] {
  const { sign, colour } = styleOf(weightOf(played), view);
  return view.item(`${sign} ${outcomeSentence(played, view, like)}`, 0).map(colour);
}

export function fateText(fate: Fate, { words }: View): string {
  return fate.name === 'parks' ? words.fates.parks(words.place(fate.place)) : words.fates[fate.name];
}

/** Explains a diagnosis whose name alone is not enough. */
export function meaningOf({ diagnosis, hasReadAborted }: Finding, { words }: View): string | null {
  const { meanings } = words;
  if (diagnosis.name === 'half-done')
    return diagnosis.event === 'lost' ? meanings.lostEvent : hasReadAborted ? meanings.aborted : meanings.phantom;
  if (diagnosis.name === 'parked') return meanings.parked(words.place(diagnosis.place));
  if (diagnosis.name === 'reordered') return diagnosis.isForbidden ? meanings.orderDemanded : meanings.reordered;
  if (diagnosis.name === 'interleaved') return meanings.interleaved;
  if (diagnosis.name !== 'stuck') return null;
  if (diagnosis.how === 'crash-loop') return meanings.crashLoop(diagnosis.process);
  if (diagnosis.how === 'slot') return meanings.slotLag(diagnosis.source, diagnosis.transactions);
  return diagnosis.how === 'lag' ? meanings.lag(diagnosis.group, diagnosis.topic, diagnosis.records) : meanings.noStart;
}
