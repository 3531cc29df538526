import { addEvidence, newFindings, verdictOf } from './findings.js';
import type { BuiltInInvariant, InvariantTexts } from './invariant.js';

const texts = {
  explanation: {
    en: 'An action outside the databases happens at most once per event: no second email, no second charge. A transaction cannot cover such an action, so only an idempotency key at the receiver helps.',
    ru: 'Внешнее действие выполняется не больше одного раза на событие: письмо не уходит дважды, деньги дважды не списываются. В транзакцию такое действие не завернуть, поэтому спасает только ключ идемпотентности на стороне получателя.',
  },
  lesson: 'retry-is-not-the-cure',
  notExercised: { en: 'No effect was done for an event.', ru: 'Ни для одного события не выполнен эффект.' },
  evidence: {
    'effect-again': ({ effect, event, actor, first }) => ({
      en: `${actor} repeated the effect ${effect} for ${event}${actor === first ? '' : `, after ${first}`}.`,
      ru: `${actor} ещё раз выполнил ${effect} для ${event}${actor === first ? '' : `, уже после ${first}`}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** Searches the world's ledger of effects for two entries with the same effect and event. */
export const effectOnce: BuiltInInvariant<null, Code> = {
  name: 'effect-once',
  texts,
  needs: [],
  isViolationFinal: true,
  initial: () => null,
  step: () => {},
  interest: () => 'nothing',
  verdict: (_, world) => {
    const findings = newFindings<Code>();
    const first = new Map<string, string>();
    for (const { actor, effect, event, step } of world.ledger) {
      if (event === null) continue;
      findings.exercised = true;
      const key = JSON.stringify([effect, event]);
      const firstActor = first.get(key);
      if (firstActor === undefined) first.set(key, actor);
      else addEvidence(findings, { code: 'effect-again', step, args: { effect, event, actor, first: firstActor } });
    }
    return verdictOf(findings);
  },
};
