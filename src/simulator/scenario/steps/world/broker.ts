import { assertDefined } from '../../../../common/base/assert.ts';
import { extractEventId } from '../../../../common/model/event-id.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { mapping, optional, required, scalarOr } from '../../../../common/yaml/collections.ts';
import { described, oneOf, type Read, text } from '../../../../common/yaml/rules.ts';
import { type InjectedErrorOf, injectableErrors } from '../../../../servers/kafka/errors.ts';
import { brokerId } from '../../grammar/names.ts';
import { findByName, type SymbolTable } from '../../link/symbol-table.ts';
import { defineWorldStep, type LinkContext } from '../step-type.ts';

/** The records of one event, by its id, or all records for one topic. The other field is null. */
interface Target {
  readonly event: string | null;
  readonly topic: string | null;
}

export type BrokerChange =
  | { readonly kind: 'down' | 'up' }
  | ({ readonly kind: 'refuse'; readonly error: InjectedErrorOf<'produce'> } & Target)
  | ({ readonly kind: 'accept' } & Target)
  | { readonly kind: 'replication-paused' | 'replication-resumed' | 'fail-over'; readonly topic: string }
  | { readonly kind: (typeof NODE_CHANGES)[number]; readonly broker: number };

/** The changes to one broker, for the topics that declare their replicas. */
const NODE_CHANGES = ['stall', 'catch-up', 'stop', 'start'] as const;

const targetRule = mapping({ event: optional(text), topic: optional(text) });
const changeRule = scalarOr(
  oneOf('broker-change', ['down', 'up']),
  mapping(
    {
      refuse: optional(mapping({ ...targetRule.fields, error: required(text) })),
      accept: optional(targetRule),
      'pause-replication': optional(text),
      'resume-replication': optional(text),
      'fail-over': optional(text),
      stall: optional(
        described(
          'This broker stops fetching as a follower. It leaves the in-sync set after replica.lag.time.max.ms.',
          brokerId,
        ),
      ),
      'catch-up': optional(described('This stalled broker fetches again, and rejoins the in-sync set.', brokerId)),
      stop: optional(
        described('Stops this broker. The partitions that it leads elect a new leader, if they can.', brokerId),
      ),
      start: optional(
        described(
          'Starts this broker again. It truncates records that the leader does not have and catches up.',
          brokerId,
        ),
      ),
    },
    'broker-change',
  ),
);

export const broker = defineWorldStep({
  grammar: described('Stops or starts the broker, makes it reject records, or changes replication.', changeRule),
  link(parsed, context) {
    const change = linkChange(parsed, context);
    return change && { change };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ change }) => `broker ${brokerText(change)}`,
  subject: ({ change }) => ({ text: brokerText(change) }),
  heading({ text }) {
    const [word = '', ...rest] = text.split(' ');
    // The text of `refuse` ends with the error code.
    const error = word === 'refuse' ? rest.pop() : '';
    // An event id may contain spaces.
    const target = rest.join(' ');
    const headings: Readonly<Record<string, LocalText>> = {
      down: { en: 'the broker goes down', ru: 'брокер падает' },
      up: { en: 'the broker is back', ru: 'брокер снова работает' },
      refuse: {
        en: `the broker starts to reject ${target} with ${error}`,
        ru: `брокер начинает отклонять ${target} с ошибкой ${error}`,
      },
      accept: { en: `the broker accepts ${target} again`, ru: `брокер снова принимает ${target}` },
      'pause-replication': { en: `replication of ${target} stalls`, ru: `репликация ${target} останавливается` },
      'resume-replication': { en: `replication of ${target} catches up`, ru: `репликация ${target} догоняет лидера` },
      'fail-over': {
        en: `a follower becomes the leader of ${target}`,
        ru: `лидером ${target} становится другая реплика`,
      },
      stall: {
        en: `broker ${target} stops fetching from leaders`,
        ru: `брокер ${target} перестаёт получать записи от лидеров`,
      },
      'catch-up': { en: `broker ${target} catches up`, ru: `брокер ${target} догоняет лидеров` },
      stop: { en: `broker ${target} stops`, ru: `брокер ${target} останавливается` },
      start: { en: `broker ${target} starts`, ru: `брокер ${target} запускается` },
    };
    return assertDefined(headings[word], `heading of ${word}`);
  },
});

/** Prints a change with its YAML keyword first. `heading` splits this text at spaces. */
export function brokerText(change: BrokerChange): string {
  switch (change.kind) {
    case 'down':
    case 'up':
      return change.kind;
    case 'refuse':
      return `refuse ${change.event ?? change.topic ?? ''} ${change.error}`;
    case 'accept':
      return `accept ${change.event ?? change.topic ?? ''}`;
    case 'replication-paused':
      return `pause-replication ${change.topic}`;
    case 'replication-resumed':
      return `resume-replication ${change.topic}`;
    case 'fail-over':
      return `fail-over ${change.topic}`;
    default:
      return `${change.kind} ${change.broker}`;
  }
}

function linkChange(parsed: Read<typeof changeRule>, { symbols, reader, span }: LinkContext): BrokerChange | undefined {
  if ('value' in parsed) return { kind: parsed.value };
  const givenKeys = Object.entries(parsed).filter(([name, part]) => name !== 'span' && part !== undefined);
  // The only key is misspelled, which the grammar has reported.
  if (givenKeys.length === 0 && reader.hasReportedIn(span)) return undefined;
  if (givenKeys.length !== 1) return reader.wrongValue(span, 'one-broker-change');
  if (parsed.refuse) {
    const { error } = parsed.refuse;
    const target = linkTarget(parsed.refuse, symbols);
    if (!target) return undefined;
    const code = injectableErrors.produce.find((code) => code === error.value);
    if (!code) return reader.unknownName('broker-error', error, injectableErrors.produce);
    return { kind: 'refuse', ...target, error: code };
  }
  if (parsed.accept) {
    const target = linkTarget(parsed.accept, symbols);
    return target && { kind: 'accept', ...target };
  }
  const topicChanges = [
    ['replication-paused', parsed['pause-replication']],
    ['replication-resumed', parsed['resume-replication']],
    ['fail-over', parsed['fail-over']],
  ] as const;
  for (const [kind, topic] of topicChanges) {
    if (!topic) continue;
    const spec = symbols.topic(topic);
    if (spec?.replicas !== undefined) return reader.wrongValue(topic.span, 'topic-without-replicas', topic.value);
    return spec && { kind, topic: topic.value };
  }
  for (const kind of NODE_CHANGES) {
    const broker = parsed[kind];
    if (!broker) continue;
    const count = symbols.topics.reduce((max, { replicas = 0 }) => Math.max(max, replicas), 0);
    if (count === 0) return reader.wrongValue(span, 'some-replicas');
    return symbols.checkBroker(broker, count) ? { kind, broker: broker.value } : undefined;
  }
  return undefined;
}

/** `event` is the name of one of the scenario's events, or else an event id. */
function linkTarget({ event, topic, span }: Read<typeof targetRule>, symbols: SymbolTable): Target | undefined {
  if (topic && !event) return symbols.topic(topic) && { event: null, topic: topic.value };
  if (topic || !event) return symbols.reader.wrongValue(span, 'event-or-topic');
  const declaredEvent = findByName(symbols.events, event.value);
  const id = declaredEvent && extractEventId(declaredEvent, findByName(symbols.topics, declaredEvent.topic)?.eventId);
  return { event: id ?? event.value, topic: null };
}
