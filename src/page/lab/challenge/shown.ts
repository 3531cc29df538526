import type { LocalText } from '../../../common/model/text.js';
import type { Picture } from '../../../output/picture/picture.js';
import type { Run } from '../../player/runs.js';
import { labels, type Words } from './labels.js';

export type Caption = keyof Words['shows'];

let count = 0;

/** The end of a run says nothing that the author has written for a win, or that is meant for an author. */
export function shownRun(picture: Picture, caption: Caption, start = picture): Run {
  const summary = { en: labels.en.shows[caption], ru: labels.ru.shows[caption] };
  const invariants = picture.end.invariants.map((each) => ({ ...each, expected: false }));
  const end = { summary, invariants, problems: [], teaches: null, next: [] };
  // The goal must keep its terms.
  const terms = [...(start.terms ?? []), ...(picture.terms ?? [])];
  return {
    ...{ id: String(++count), lesson: '', variant: '', branch: '' },
    picture: { ...picture, variantSummary: null, end, terms },
    // As in any changed run, all participants are there from the start.
    original: { id: '' },
  };
}

/** The moments with a fault, from 1. */
export function faultsIn({ moments }: Picture): number[] {
  return moments.flatMap(({ message }, index) => (message?.fault && !message.late ? index + 1 : []));
}

/** The first violation as one sentence; null if all invariants hold. */
export function harmIn({ moments, end }: Picture): LocalText | null {
  const violated = end.invariants.find(({ verdict }) => verdict === 'violated');
  const first = moments.flatMap(({ breaches = [] }) => breaches)[0] ?? violated;
  return first ? (first.evidence[0] ?? first.text) : null;
}
