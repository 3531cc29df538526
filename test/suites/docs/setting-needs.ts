import type { SettingNeed } from '../../../src/common/model/kafka-setting.ts';
import type { LocalText } from '../../../src/common/model/text.ts';

/** The needs as the reference names them. Null where the setting's meaning makes the need obvious. */
export const needPhrases: Readonly<Record<SettingNeed, LocalText | null>> = {
  membership: { en: 'a member of a group', ru: 'участника группы' },
  'partition-discovery': {
    en: 'a member of a group, or `discover-partitions: true`',
    ru: 'участника группы или `discover-partitions: true`',
  },
  'auto-commit': { en: 'auto-commit', ru: 'автокоммита' },
  sends: null,
  'ack-steps': { en: "an actor's `ack` steps", ru: 'шагов `ack` у актора' },
  'keyless-records': { en: '`murmur2` and several partitions', ru: '`murmur2` и нескольких партиций' },
  'partition-choice': { en: 'several partitions, without `spread`', ru: 'нескольких партиций без `spread`' },
  replies: { en: '`acks` other than 0', ru: '`acks`, отличного от 0' },
  'transactional-id': { en: '`transactional.id`', ru: '`transactional.id`' },
  'delete-policy': { en: 'the policy `delete`', ru: 'политики `delete`' },
  'compact-policy': { en: 'the policy `compact`', ru: 'политики `compact`' },
  'create-time': { en: '`CreateTime`', ru: '`CreateTime`' },
  'real-clients': null,
  'real-node-ids': null,
  'some-group': null,
  'some-member': { en: 'a member of a group', ru: 'участника группы' },
  'classic-protocol': { en: '`group.protocol: classic`', ru: '`group.protocol: classic`' },
  'consumer-protocol': null,
  'some-deleting-topic': null,
  'some-compacted-topic': null,
  'some-replicas': { en: 'a topic with `replicas`', ru: 'топика с `replicas`' },
  'some-transactions': null,
};
