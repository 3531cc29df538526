// Log lines for an injected fault, with the client's and the broker's view.

import { faultTexts } from '../../common/model/fault-descriptions.ts';
import { builtInOperations } from '../../common/model/operations.ts';
import type { Language } from '../../common/model/text.ts';
import { durationText } from '../../common/text/duration.ts';
import { matchesPartition, type RequestSummary } from '../../servers/wire/kafka/faults/fault-rule.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import type { ServeRule } from './rule-text.ts';
import type { LogEntry } from './serve-line.ts';
import { nameText, truncateTopicName } from './shown-text.ts';

type FaultEvent = Extract<PortEvent, { kind: 'fault' | 'released' }>;

/** A fault on either port. */
type AnyFaultEvent = { readonly rule: ServeRule } & (
  | { readonly kind: 'fault' }
  | { readonly kind: 'released'; readonly clientWaits: boolean }
);

const shownPartitions = 4;

export function describeFault(event: FaultEvent, words: ServeWording, lang: Language): LogEntry[] {
  return describeBothViews(event, requestText(event.request, words), brokerSide(event, words, lang), words, lang);
}

export function describeBothViews(
  event: AnyFaultEvent,
  request: string,
  server: string,
  words: ServeWording,
  lang: Language,
): LogEntry[] {
  const { fault } = event.rule;
  const bothViews: LogEntry = ['▶', `${clientSide(event, words)}; ${server}`, 'alarm'];
  if (event.kind === 'released')
    return [['…', words.messageReleased(request, fault.kind === 'delay'), 'warning'], bothViews];
  const text = `${request}: ${faultNote(fault, words, lang)}`;
  return ['milliseconds' in fault ? ['…', text, 'warning'] : ['✗', text, 'bad'], bothViews];
}

function requestText(request: RequestSummary, words: ServeWording): string {
  const { operation, clientId, group, partitions } = request;
  const hasPartitions = partitions.length > 0 || group === null;
  const target = hasPartitions ? partitionsText(request, words) : words.ofGroup(nameText(group));
  return words.request(operation, nameText(clientId), target);
}

function partitionsText({ operation, partitions }: RequestSummary, words: ServeWording): string {
  const hasOffsets = operation === 'commit-offset' || operation === 'send-offsets';
  const places = partitions.slice(0, shownPartitions).map((partition) => {
    if (!hasOffsets) return `${nameText(partition.topic)} [${partition.partition}]`;
    return words.offsetOf(partition.offset ?? 0, words.places.partition(truncateTopicName(partition), 'inside'));
  });
  if (partitions.length > places.length) places.push('…');
  return places.join(', ');
}

function faultNote(fault: ServeRule['fault'], words: ServeWording, lang: Language): string {
  if (fault.kind === 'error') return words.injectedError;
  if (fault.kind === 'partition-error') return words.injectedPartitionError;
  const note = faultTexts[fault.kind].note?.[lang] ?? fault.kind;
  if (!('milliseconds' in fault)) return note;
  return words.heldFor(note, fault.milliseconds === null ? null : durationText(fault.milliseconds, lang));
}

function clientSide(event: AnyFaultEvent, words: ServeWording): string {
  const { client } = words.sides;
  const { fault } = event.rule;
  if (event.kind === 'released') return event.clientWaits ? words.clientGetsReply : words.clientDisconnected;
  if ('code' in fault) return client.gets(fault.code);
  return 'milliseconds' in fault ? client.waits : client.knowsNothing;
}

function brokerSide({ kind, rule, request, broker }: FaultEvent, words: ServeWording, lang: Language): string {
  const { server, broker: name } = words.sides;
  if (broker.did === 'refused') return `${server.refused(name)} (${broker.error})`;
  if (broker.did === 'partly') {
    const stored = request.partitions.filter((partition) => !matchesPartition(rule, partition));
    return words.storedOnly(partitionsText({ ...request, partitions: stored }, words));
  }
  if (broker.did === 'applied') {
    const [firstPartition, ...otherPartitions] = request.partitions;
    const offset =
      request.operation === 'commit-offset' && otherPartitions.length === 0 ? (firstPartition?.offset ?? null) : null;
    return offset === null ? `${name} ${builtInOperations[request.operation].done[lang]}` : server.offset(name, offset);
  }
  if ('code' in rule.fault) return server.refused(name);
  return rule.fault.kind === 'delay' && kind === 'fault' ? server.pending(name) : server.nothing(name);
}
