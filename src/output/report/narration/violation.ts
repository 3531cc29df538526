// Decides which violations each step reports. They are known only from the verdicts at the end of the run.

import { present } from '../../../common/base/assert.js';
import { placeText } from '../../../common/model/place-text.js';
import type { Run } from '../../../simulator/engine/run.js';
import { type Breach, breachesOf } from '../../../simulator/invariants/breaches/breaches.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import type { Formatter } from '../formatter.js';
import type { Write } from './moment.js';
import { unusedTopicsOf } from './unused-topics.js';

/** An invariant violation caused by one step. */
export interface Violation {
  readonly invariant: string;
  /** The step that caused the violation. It may be reported in a later step. */
  readonly step: number;
  readonly breaches: readonly Breach[];
  /** A sentence that names the invariant. */
  readonly text: Write<string>;
}

/** Facts from the finished run that are needed to narrate its earlier steps. */
export interface Foresight {
  readonly breaches: readonly Breach[];
  /** The steps that begin with a question to the reader. */
  readonly questions: readonly number[];
  /** The topics that the run does not use. Their replicas are omitted from the report. */
  readonly unusedTopics?: readonly string[];
  /** Set to ask questions even where the author's remarks are hidden. */
  readonly isQuiz?: true;
  /** The first step that is shown. It also reports the violations from earlier steps. */
  readonly from?: number;
}

export function foresightOf(run: Run): Foresight {
  // `drained` checks only the final state, so no single step violates it.
  const judged = new Set(run.invariants.flatMap(({ name, applies }) => (applies && name !== 'drained' ? name : [])));
  return {
    breaches: breachesOf(run).filter(({ invariant, step }) => step > 0 && judged.has(invariant)),
    questions: eventsOf(run.trace, 'step-began').flatMap(({ ask, step }) => (ask ? step : [])),
    unusedTopics: unusedTopicsOf(run),
  };
}

/** Reporting a lost event reveals that no later step recovers it, which is often the answer to a later question. */
const knownInHindsight = 'no-lost-event';

/** Releases each violation once: at its own step, or with the last question whose answer it could reveal. */
export class ViolationQueue {
  #waiting: readonly Breach[];
  readonly #lastQuestion: number;
  readonly #from: number;

  constructor({ breaches, questions, from = 0 }: Foresight) {
    this.#waiting = breaches;
    this.#lastQuestion = questions.reduce((last, step) => Math.max(last, step), 0);
    this.#from = from;
  }

  take(toldAt: number, showsQuestions: boolean): Violation[] {
    if (toldAt < this.#from) return [];
    const mayForetell = !showsQuestions || toldAt >= this.#lastQuestion;
    const isDue = ({ invariant, step }: Breach) => step <= toldAt && (mayForetell || invariant !== knownInHindsight);
    const groups = new Map<string, Breach[]>();
    for (const breach of this.#waiting.filter(isDue)) {
      const key = `${breach.step} ${breach.invariant}`;
      groups.set(key, [...(groups.get(key) ?? []), breach]);
    }
    this.#waiting = this.#waiting.filter((breach) => !isDue(breach));
    return [...groups.values()].map((breaches) => violationOf(breaches, toldAt));
  }
}

function violationOf(breaches: readonly Breach[], toldAt: number): Violation {
  const first = present(breaches[0], 'breach');
  const { invariant, step } = first;
  const text: Write<string> = (format) =>
    format.truncate(format.words.breaks(invariant, step === toldAt ? null : step, breachText(first, format))) +
    (breaches.length > 1 ? ` ${format.wording.furtherItems(breaches.length - 1)}` : '');
  return { invariant, step, breaches, text };
}

/**
 * Describes a violation at the time it occurs. The evidence describes the final state, so its offsets and counts may
 * not apply yet.
 */
export function breachText({ invariant, evidence, rows }: Breach, { words, wording, language }: Formatter): string {
  const { code, args, shownArgs } = evidence;
  if (invariant === knownInHindsight && code !== 'lost-tombstone' && code !== 'lost-part') {
    const { event = '-', record = '' } = args;
    return words.isLost(event === '-' ? placeText(record, language, 'inside') : event);
  }
  if (code === 'rows-of-one-event') return wording.evidence[code]({ ...args, count: String(Math.max(2, rows.length)) });
  return wording.evidence[code](args, shownArgs);
}
