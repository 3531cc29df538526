import type { TransactionOperation } from '../../../../common/model/names.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { mapping, shorthand } from '../../../../common/yaml/collections.ts';
import { described, emptyValue } from '../../../../common/yaml/rules.ts';
import { operationsSentByStep } from '../../../trace/steps.ts';
import { formatOffsets, linkOffsets, offsetFields, offsetsSubject, offsetsText } from '../committing.ts';
import { type ActorContext, defineActorStep, REQUEST_KEYS } from '../step-type.ts';

/** Reports an actor whose producer has no `transactional.id`. */
function findTransactional({ symbols, reader, key, actor, word }: ActorContext): { actor: string } | undefined {
  if (symbols.actor(actor)?.producer['transactional.id'] !== undefined) return { actor };
  return reader.actorLacks(key.span, { actor, lack: 'transactional-id', action: word });
}

function defineBareStep(word: TransactionOperation | 'begin-transaction', description: string, heading: LocalText) {
  return defineActorStep({
    grammar: described(description, emptyValue),
    link: (_, context) => findTransactional(context),
    modifiers: ['fault', 'concludes'],
    expectKeys: REQUEST_KEYS,
    operations: () => [word],
    formatScriptLine: ({ actor }) => `${actor}: ${word}`,
    heading: () => heading,
  });
}

export const initTransactions = defineBareStep(
  'init-transactions',
  'Takes over the transactional.id: aborts its open transaction and fences its earlier producers. Needed after every start.',
  { en: 'registers its transactional.id', ru: 'регистрирует свой transactional.id' },
);

export const beginTransaction = defineBareStep(
  'begin-transaction',
  'Begins a Kafka transaction in the producer. It sends nothing, so the only possible fault is a crash.',
  { en: 'begins a Kafka transaction', ru: 'открывает транзакцию Kafka' },
);

export const commitTransaction = defineBareStep(
  'commit-transaction',
  'Commits the Kafka transaction: its records become visible to read_committed consumers, and its offsets are stored.',
  { en: 'commits the Kafka transaction', ru: 'коммитит транзакцию Kafka' },
);

export const abortTransaction = defineBareStep(
  'abort-transaction',
  'Aborts the Kafka transaction: its records stay in the log, but read_committed consumers skip them.',
  { en: 'aborts the Kafka transaction', ru: 'отменяет транзакцию Kafka' },
);

export const sendOffsets = defineActorStep({
  grammar: described(
    "Adds offsets of the actor's group to its open Kafka transaction. They take effect only if the transaction commits.",
    shorthand('offset', mapping(offsetFields)),
  ),
  link: (parsed, context) => findTransactional(context) && linkOffsets(parsed, context),
  modifiers: ['fault', 'each', 'concludes'],
  expectKeys: REQUEST_KEYS,
  operations: () => ['send-offsets'],
  formatScriptLine: (send) => `${send.actor}: send-offsets ${formatOffsets(send)}`,
  subject: offsetsSubject,
  heading(_, step) {
    const sent = operationsSentByStep(step).flatMap(({ result }) => (result?.kind === 'offsets' ? result.offsets : []));
    const offsets = offsetsText(
      sent.map(({ offset }) => offset),
      step,
    );
    if (offsets === null) return { en: 'adds an offset to the transaction', ru: 'добавляет offset в транзакцию' };
    return { en: `adds offset ${offsets} to the transaction`, ru: `добавляет offset ${offsets} в транзакцию` };
  },
});
