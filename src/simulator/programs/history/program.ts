import { enumOption } from '../option.ts';
import { asVariant, type Program } from '../program.ts';
import { type ConsumerMemory, consumeNextHistoryEvent, newConsumerMemory, type OnUnknown } from './consumer.ts';
import { historyListings } from './listings.ts';
import { historyVariants } from './variants.ts';

export const onUnknownOption = enumOption(
  'on-unknown',
  { en: 'what the consumer does after an unknown outcome', ru: 'что делает консьюмер, если результат неизвестен' },
  {
    continue: { en: 'continues with the next record', ru: 'переходит к следующей записи' },
    'seek-back': { en: 'reads the same record again', ru: 'перечитывает ту же запись' },
    stop: { en: 'stops reading until a restart', ru: 'останавливается до перезапуска' },
  } satisfies Record<OnUnknown, unknown>,
);

export const history: Program = {
  name: 'history',
  summary: {
    en: 'reads ticket status changes and stores one row per event',
    ru: 'читает смены статусов тикетов и пишет по строке на событие',
  },
  ports: ['database', 'consumer'],
  programOptions: [onUnknownOption],
  statements: { tryInbox: { kind: 'marker', isFollowUp: true }, saveHistory: { kind: 'insert', isFollowUp: true } },
  sends: {
    begin: 1,
    tryInbox: 1,
    saveHistory: 1,
    commit: 1,
    rollback: 1,
    fetch: 1,
    'commit-offset': 1,
  },
  defaultVariant: 'inbox',
  variants: historyVariants.map(({ strategy, ...variant }) =>
    asVariant<ConsumerMemory>({
      ...variant,
      listing: () => historyListings[variant.name],
      newMemory: newConsumerMemory,
      unit: (ports, memory, programOptions) =>
        consumeNextHistoryEvent(ports, memory, strategy, programOptions['on-unknown'] as OnUnknown),
    }),
  ),
};
