// The reasons that several conditions have for testing nothing.

import type { LocalText } from '../../common/model/text.ts';
import { identify } from './identity.ts';
import type { Workload } from './inputs.ts';
import type { Gap } from './subtest.ts';

const texts = {
  noInput: {
    en: 'The scenario has no request or record to send again. Add a step with "request" or "produce".',
    ru: 'В сценарии нет запроса или записи, которые можно отправить снова. Добавьте шаг с "request" или "produce".',
  },
  noIdentity: {
    en: 'No input has an identity. Add an event_id field, "event-id" on the topic, or a once-per-fact invariant.',
    ru: 'У запросов и записей нет идентификатора. Добавьте поле event_id, "event-id" в топик или инвариант once-per-fact.',
  },
  scriptedReader: {
    en: 'An actor fetches records in fixed steps, so it cannot take more. Write it as a process with "code".',
    ru: 'Участник читает записи по заданным шагам и не может обработать лишние. Опишите его как процесс с "code".',
  },
};

export function hasScriptedReader({ branch, scriptedSteps }: Workload): boolean {
  return scriptedSteps.some((index) => branch.steps[index]?.action === 'fetch');
}

/** Returns null if some input can be repeated or copied. */
export function findCopyGap(workload: Workload): Gap | null {
  if (workload.inputs.length === 0) return { kind: 'untested', why: texts.noInput };
  if (hasScriptedReader(workload)) return { kind: 'untested', why: texts.scriptedReader };
  const hasIdentity = workload.inputs.some((input) => identify(workload, input) !== null);
  return hasIdentity ? null : { kind: 'untested', why: texts.noIdentity };
}

/** Says what to add if a copy of `input` fails even without the condition. */
export function explainFailedCopy(newFields: readonly string[], violated: readonly string[]): LocalText {
  const fields = newFields.join(', ') || 'id';
  const invariants = violated.join(', ');
  return {
    en: `A copy of an input with a new ${fields} violates ${invariants} even without this condition. If another field must be unique, add a once-per-fact invariant with that field as its "fact". An invariant must hold for any number of inputs.`,
    ru: `Копия запроса или записи с новым ${fields} нарушает ${invariants} и без этого условия. Если уникальным должно быть ещё одно поле, добавьте инвариант once-per-fact с этим полем в "fact". Инвариант должен выполняться при любом числе запросов и записей.`,
  };
}
