// Decides whether a scenario has what a Kafka setting needs. The tables in `servers/kafka/config` list the needs.

import type { SettingNeed } from '../../../common/model/kafka-setting.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { findIdempotenceConflict } from '../../../servers/kafka/config/client-config.ts';
import { programOf } from '../../programs/registry.ts';
import { resolveVariant } from '../../programs/resolve-variant.ts';
import { isGroupMember, usesAutoCommit } from '../consumer-defaults.ts';
import { constantPayload } from '../grammar/values.ts';
import { findByName } from '../link/symbol-table.ts';
import type { Scenario, Step } from '../scenario.ts';
import { type ActorSpec, type ConfigValues, isCompacted, type ProcessSpec, type TopicSpec } from '../setup.ts';
import { listSentTopics } from './sent-topics.ts';

/** Where a setting stands, in one branch. */
export interface SettingPlace {
  /** The scenario with the branch's code and settings. */
  readonly setup: Scenario;
  readonly steps: readonly Step[];
  /** All settings of the same client, topic or broker. */
  readonly config: ConfigValues;
  /** Absent for a setting of a topic or of the broker. */
  readonly participant?: ProcessSpec | ActorSpec;
}

interface Need {
  /** Set if the neighboring keys decide it. Otherwise, another scenario that includes the same file may meet it. */
  readonly isLocal?: true;
  /** Follows "SETTING has no effect here: ". */
  readonly text: LocalText;
  isMet(place: SettingPlace): boolean;
}

export const settingNeeds: Readonly<Record<SettingNeed, Need>> = {
  membership: {
    isLocal: true,
    text: {
      en: 'only a member of a group uses it, and this consumer is not one; add "subscribe: true"',
      ru: 'настройка действует только на участника группы, а этот консьюмер в неё не входит; добавьте "subscribe: true"',
    },
    isMet: isMember,
  },
  'partition-discovery': {
    isLocal: true,
    text: {
      en: 'this consumer keeps the partitions that it starts with; add "subscribe: true" or "discover-partitions: true"',
      ru: 'этот консьюмер читает только партиции, с которыми стартовал; добавьте "subscribe: true" или "discover-partitions: true"',
    },
    isMet: (place) => isMember(place) || place.participant?.consumer?.discoversPartitions === true,
  },
  'auto-commit': {
    isLocal: true,
    text: {
      en: 'auto-commit is on by default only for inline code without "commit offset"; set "enable.auto.commit: true"',
      ru: 'автокоммит включён по умолчанию только для кода без "commit offset"; задайте "enable.auto.commit: true"',
    },
    isMet: ({ participant, setup }) => participant !== undefined && usesAutoCommit(setup, participant),
  },
  sends: {
    text: {
      en: 'this producer sends no record; add a send, or remove the setting',
      ru: 'этот продюсер ничего не отправляет; добавьте отправку или уберите настройку',
    },
    isMet: (place) =>
      (findTargets(place).length > 0 && !neverProduces(place)) ||
      hasStep(place, 'init-transactions') ||
      hasStep(place, 'begin-transaction'),
  },
  'ack-steps': {
    text: {
      en: 'only the "ack" steps of an actor observe it; remove it, or let an actor send with "enqueue" and "ack"',
      ru: 'настройку учитывают только шаги "ack" у актора; уберите её или отправляйте актором через "enqueue" и "ack"',
    },
    isMet: (place) => hasStep(place, 'ack') || runsUserCode(place) || findIdempotenceConflict(place.config) !== null,
  },
  'keyless-records': {
    text: {
      en: 'each record is sent at once; the setting only decides when murmur2 moves records without a key to the next of several partitions; to keep a record in the buffer, use "enqueue"',
      ru: 'каждая запись отправляется сразу; настройка лишь решает, когда murmur2 переводит записи без ключа в следующую партицию; чтобы запись осталась в буфере, используйте "enqueue"',
    },
    isMet: (place) =>
      (place.config['partitioner.class'] ?? 'murmur2') === 'murmur2' && choosesPartition(place) && mayOmitKey(place),
  },
  'partition-choice': {
    text: {
      en: 'this producer never picks a partition; send without "partition" to a topic with several partitions and no "spread"',
      ru: 'этот продюсер не выбирает партицию; отправляйте без "partition" в топик с несколькими партициями и без "spread"',
    },
    isMet: choosesPartition,
  },
  replies: {
    isLocal: true,
    text: {
      en: 'with "acks: 0", the producer never learns of a failure, so it never retries; set "acks" to 1 or all',
      ru: 'с "acks: 0" продюсер не узнаёт о сбое и не делает ретраев; задайте "acks" 1 или all',
    },
    isMet: ({ config }) => config.acks !== '0',
  },
  'transactional-id': {
    isLocal: true,
    text: {
      en: 'it needs a "transactional.id", which only an actor can have',
      ru: 'нужен "transactional.id", а он бывает только у актора',
    },
    isMet: ({ config }) => 'transactional.id' in config,
  },
  'delete-policy': {
    isLocal: true,
    text: {
      en: 'this topic is only compacted; set "cleanup.policy" to "compact,delete"',
      ru: 'у этого топика включён только compaction; задайте "cleanup.policy" как "compact,delete"',
    },
    isMet: deletesSegments,
  },
  'compact-policy': {
    isLocal: true,
    text: {
      en: 'this topic is not compacted; set "cleanup.policy: compact"',
      ru: 'у этого топика выключен compaction; задайте "cleanup.policy: compact"',
    },
    isMet: isCompacted,
  },
  'create-time': {
    isLocal: true,
    text: {
      en: "with LogAppendTime, the broker does not check the producer's timestamp; use CreateTime",
      ru: 'с LogAppendTime брокер не проверяет время, заданное продюсером; используйте CreateTime',
    },
    isMet: ({ config }) => config['message.timestamp.type'] !== 'LogAppendTime',
  },
  'real-clients': {
    text: {
      en: 'it applies to topics that real clients create, as with "serve"; a scenario declares its own under "topics"',
      ru: 'настройка относится к топикам, которые создают настоящие клиенты, например в "serve"; сценарий объявляет свои в "topics"',
    },
    isMet: () => false,
  },
  'real-node-ids': {
    text: {
      en: 'only real clients see it, as with "serve"; in a scenario, the brokers are numbered from 1',
      ru: 'её видят только настоящие клиенты, например в "serve"; в сценарии брокеры нумеруются с 1',
    },
    isMet: () => false,
  },
  'some-group': {
    text: { en: 'it needs a consumer group', ru: 'нужна группа консьюмеров' },
    isMet: ({ setup }) => setup.branches.some(({ groups }) => groups.length > 0),
  },
  'some-member': {
    text: {
      en: 'no consumer is a member of its group; give one "subscribe: true"',
      ru: 'ни один консьюмер не входит в группу; добавьте консьюмеру "subscribe: true"',
    },
    isMet: ({ setup }) => listMembers(setup).length > 0,
  },
  'classic-protocol': {
    text: {
      en: 'it applies to the classic group protocol, and every member has "group.protocol: consumer"',
      ru: 'настройка относится к классическому протоколу групп, а у всех участников задано "group.protocol: consumer"',
    },
    isMet: ({ setup }) => listMembers(setup).some((member) => !usesConsumerProtocol(member)),
  },
  'consumer-protocol': {
    text: {
      en: 'it needs a member with "group.protocol: consumer"',
      ru: 'нужен участник с "group.protocol: consumer"',
    },
    isMet: ({ setup }) => listMembers(setup).some(usesConsumerProtocol),
  },
  'some-deleting-topic': {
    text: {
      en: 'it needs a topic whose "cleanup.policy" has "delete"',
      ru: 'нужен топик, у которого в "cleanup.policy" есть "delete"',
    },
    isMet: ({ setup }) => setup.topics.some(deletesSegments),
  },
  'some-compacted-topic': {
    text: { en: 'it needs a topic with "cleanup.policy: compact"', ru: 'нужен топик с "cleanup.policy: compact"' },
    isMet: ({ setup }) => setup.topics.some(isCompacted),
  },
  'some-replicas': {
    text: { en: 'it needs a topic with 2 or more "replicas"', ru: 'нужен топик с "replicas" от 2' },
    isMet: ({ setup }) => setup.topics.some(({ replicas = 1 }) => replicas > 1),
  },
  'some-transactions': {
    text: { en: 'it needs an actor with a "transactional.id"', ru: 'нужен актор с "transactional.id"' },
    isMet: ({ setup }) => setup.actors.some(({ producer }) => 'transactional.id' in producer),
  },
};

function isMember({ participant, setup }: SettingPlace): boolean {
  return participant !== undefined && isGroupMember(setup, participant);
}

function listMembers(setup: Scenario): (ProcessSpec | ActorSpec)[] {
  return [...setup.processes, ...setup.actors].filter((participant) => isGroupMember(setup, participant));
}

function usesConsumerProtocol({ consumer }: ProcessSpec | ActorSpec): boolean {
  return consumer?.config['group.protocol'] === 'consumer';
}

function deletesSegments({ config }: Pick<TopicSpec, 'config'>): boolean {
  return config['cleanup.policy'] !== 'compact';
}

function ownSteps({ steps, participant }: SettingPlace): Step[] {
  return steps.filter((step) => 'actor' in step && step.actor === participant?.name);
}

function hasStep(place: SettingPlace, action: Step['action']): boolean {
  return ownSteps(place).some((step) => step.action === action);
}

function runsUserCode({ participant }: SettingPlace): boolean {
  return participant !== undefined && 'module' in participant;
}

/** Whether a built-in program sends no record in its own variant, or in one that the scenario declares. */
function neverProduces({ participant, setup }: SettingPlace): boolean {
  if (!participant || !('program' in participant) || participant.module) return false;
  const program = programOf(participant);
  const declared = setup.branches.flatMap(({ end }) => Object.keys(end.violates?.byVariant ?? {}));
  const { variant } = resolveVariant(program, participant.variant, participant.programOptions);
  const variants = [variant, ...program.variants.filter(({ name }) => declared.includes(name))];
  return variants.every(({ sends }) => sends?.produce === 0);
}

function findTargets({ participant, setup, steps }: SettingPlace): TopicSpec[] {
  const names = participant ? listSentTopics(participant, setup, steps) : [];
  return names.flatMap((name) => findByName(setup.topics, name) ?? []);
}

/** The records of an actor that name no partition; null for a process, whose records are not known in advance. */
function listUnplacedRecords(place: SettingPlace) {
  if (place.participant && 'program' in place.participant) return null;
  return ownSteps(place).flatMap((step) => {
    if (!('record' in step)) return [];
    const { partition } = step.record;
    return typeof constantPayload(partition) === 'string' ? [] : step.record;
  });
}

function choosesPartition(place: SettingPlace): boolean {
  const records = listUnplacedRecords(place);
  const grows = (topic: string) => place.steps.some((step) => step.action === 'add-partitions' && step.topic === topic);
  return findTargets(place)
    .filter(({ name }) => records?.some(({ topic }) => topic === name) ?? true)
    .some(({ name, partitions, spread }) => !spread && (partitions > 1 || grows(name)));
}

function mayOmitKey(place: SettingPlace): boolean {
  return listUnplacedRecords(place)?.some(({ key }) => typeof constantPayload(key) !== 'string') ?? true;
}
