import type { Explanation, ShownFact } from '../../../verify/causes/explain.js';
import { sideEffectText } from './phrases.js';
import { failureText } from './unworkable-baseline.js';
import type { ReportView } from './view.js';

/** States the facts that show the cause, and then its advice. */
export function suggestionText({ cause, facts }: Explanation, view: ReportView): string {
  const sentences = facts.flatMap((fact) => factSentence(fact, view) ?? []);
  return [...sentences, view.words.causes.advice[cause]].join(' ');
}

function factSentence({ fact, effect, name = '', number, failure }: ShownFact, view: ReportView): string | undefined {
  const sentence = view.words.causes.facts[fact]?.({
    effect: effect ? sideEffectText(effect, view) : '',
    name,
    number: String(number),
    failure: failure ? failureText(failure, view) : '',
  });
  return sentence && sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
