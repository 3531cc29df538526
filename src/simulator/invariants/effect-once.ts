import { addEvidence, newFindings, toVerdict } from './findings.ts';
import type { BuiltInInvariant, InvariantTexts } from './invariant.ts';

const texts = {
  explanation: {
    en: 'An external call happens at most once per event: no second email, no second charge. A transaction cannot roll back such a call, so only an idempotency key at the receiver prevents duplicates.',
    ru: 'Внешний вызов выполняется не больше одного раза на событие: письмо не уходит дважды, деньги дважды не списываются. В транзакцию такой вызов не завернуть, поэтому спасает только ключ идемпотентности на стороне получателя.',
  },
  lesson: 'retry-is-not-the-cure',
  notExercised: {
    en: 'No external call was made for any event.',
    ru: 'Ни для одного события не было внешнего вызова.',
  },
  evidence: {
    'effect-again': ({ effect, event, actor, first }) => ({
      en: `${actor} repeated the external call ${effect} for ${event}${actor === first ? '' : `, after ${first}`}.`,
      ru: `${actor} повторно вызвал ${effect} для ${event}${actor === first ? '' : `, хотя это уже сделал ${first}`}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** Searches the world's ledger of effects for two entries with the same effect and event. */
export const effectOnce: BuiltInInvariant<null, Code> = {
  name: 'effect-once',
  texts,
  needs: [],
  requiresClaim: false,
  isViolationFinal: true,
  waitsForWork: false,
  traits: {
    needsEventIds: true,
    dependsOnLogOrder: false,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => null,
  step: () => {},
  interest: () => 'nothing',
  verdict: (_, world) => {
    const findings = newFindings<Code>();
    const firstActors = new Map<string, string>();
    for (const { actor, effect, event, step } of world.ledger) {
      if (event === null) continue;
      findings.exercised = true;
      const key = JSON.stringify([effect, event]);
      const firstActor = firstActors.get(key);
      if (firstActor === undefined) firstActors.set(key, actor);
      else addEvidence(findings, { code: 'effect-again', step, args: { effect, event, actor, first: firstActor } });
    }
    return toVerdict(findings);
  },
};
