import {
  type ConsumerMemory,
  consume,
  newConsumerMemory,
  type OffsetCommitStrategy,
  type OnUnknown,
} from '../history/consumer.ts';
import { onUnknownOption } from '../history/program.ts';
import { enumOption } from '../option.ts';
import { asVariant, type Program, type ProgramVariant } from '../program.ts';
import { billingListings, chargeOnce, type Deduplication } from './charge.ts';

const deduplicationOption = enumOption(
  'remembers',
  { en: 'what billing remembers about earlier charges', ru: 'что billing помнит о прошлых списаниях' },
  {
    events: { en: 'the ids of processed events', ru: 'event_id обработанных событий' },
    nothing: { en: 'nothing', ru: 'ничего' },
  } satisfies Record<Deduplication, unknown>,
);

const commitStrategy: OffsetCommitStrategy = {
  commitOffset: 'after',
  checkpoint: 'contiguous',
  commitsPastUnknown: false,
};

type BillingVariant = Pick<ProgramVariant, 'name' | 'correct' | 'summary' | 'exemptFrom' | 'programOptions' | 'sends'>;

const variants: readonly BillingVariant[] = [
  {
    name: 'charge-once',
    correct: true,
    summary: {
      en: 'charges only if the event_id is new',
      ru: 'списывает деньги, только если event_id новый',
    },
    // The charge and the commit of its deduplication marker are not atomic.
    exemptFrom: ['effect-once'],
  },
  {
    name: 'charge-every-time',
    correct: false,
    summary: {
      en: 'charges on every delivery, even a duplicate',
      ru: 'списывает деньги при каждой доставке, даже повторной',
    },
    programOptions: { remembers: 'nothing' },
    sends: { begin: 0, tryInbox: 0, commit: 0, rollback: 0 },
  },
];

export const billing: Program = {
  name: 'billing',
  summary: {
    en: 'reads order events and charges the customers',
    ru: 'читает события о заказах и списывает деньги',
  },
  ports: ['database', 'consumer', 'effects'],
  programOptions: [onUnknownOption, deduplicationOption],
  statements: { tryInbox: { kind: 'marker', isFollowUp: true } },
  sends: { begin: 1, tryInbox: 1, commit: 1, rollback: 1, fetch: 1, 'commit-offset': 1, effect: 1 },
  defaultVariant: 'charge-once',
  variants: variants.map((variant) =>
    asVariant<ConsumerMemory>({
      ...variant,
      claims: [],
      listing: ({ remembers }) => billingListings[remembers as Deduplication],
      newMemory: newConsumerMemory,
      unit: (ports, memory, programOptions) =>
        consume(ports, memory, commitStrategy, programOptions['on-unknown'] as OnUnknown, (record) =>
          chargeOnce(ports, record, programOptions.remembers as Deduplication),
        ),
    }),
  ),
};
