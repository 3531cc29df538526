import { fixTexts } from '../../common/messages/fix-texts.ts';
import type { Explanation, ShownFact } from '../causes/explain.ts';
import { sideEffectText, statementText } from './phrases.ts';
import { failureText } from './unworkable-baseline.ts';
import { ellipsize, type ReportView } from './view.ts';

/** A longer operation is named only once. */
const maxRepeatedLength = 30;
const maxValueLength = 60;

/** States the facts that show the cause, and then its fix. */
export function suggestionText({ cause, facts }: Explanation, view: ReportView): string {
  const statedFacts = facts.filter(({ fact }) => view.words.causes.facts[fact]);
  const sentences = statedFacts.map((fact, index) =>
    factSentence(fact, operationText(fact, statedFacts.slice(0, index), view), view),
  );
  return [...sentences, fixTexts[view.lang][cause]].join(' ');
}

/** Refers back to a long operation, if it is the last one that was named. */
function operationText({ effect, statement }: ShownFact, earlierFacts: readonly ShownFact[], view: ReportView): string {
  if (statement !== undefined) return statementText(statement, view);
  if (!effect) return '';
  const text = sideEffectText(effect, view);
  const lastNamed = earlierFacts.findLast((fact) => fact.effect)?.effect;
  const isRepeat = lastNamed && sideEffectText(lastNamed, view) === text && text.length > maxRepeatedLength;
  return (isRepeat && view.words.causes.sameOperation[effect.kind]) || text;
}

function factSentence({ fact, name = '', number, failure, values = [] }: ShownFact, effect: string, view: ReportView) {
  const sentence =
    view.words.causes.facts[fact]?.({
      effect,
      name,
      number: String(number ?? ''),
      failure: failure ? failureText(failure, view) : '',
      values: values.map((value) => ellipsize(value, maxValueLength)),
    }) ?? '';
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
