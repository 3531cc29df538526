import { limits } from '../../../../src/common/base/limits.ts';
import type { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { answer, bounds, labAt, labWith, moves, offsets, type Rule, readAll, reader, recordsOf, topic } from './lab.ts';

/** Seeks in partition 0, and returns what the consumer reports. */
function sought(consumer: Consumer, offset: number): unknown {
  consumer.takeEvents();
  consumer.seek(0, offset);
  return moves(consumer);
}

export const commitRules: readonly Rule[] = [
  {
    rule: 'C8',
    says: 'a commit overwrites blindly: lower, below the log start, beyond the log end; the broker reports each previous offset',
    seen: () => {
      const lab = labAt({ end: 3, start: 1 });
      for (const offset of [3, 1, 0, 999, 2]) lab.commitOffset('history', topic, 0, offset);
      const previous = lab.take('offset-committed').map((commit) => commit.previous);
      return [previous, lab.committed('history', topic, 0), bounds(lab.partition(topic, 0))];
    },
    expected: [[null, 3, 1, 0, 999], 2, { start: 1, highWatermark: 3, end: 3 }],
  },
  {
    rule: 'C8',
    says: 'nobody asks whether the committing consumer owns the partition',
    seen: () => {
      const lab = labWith(1, 1);
      reader(lab, { partitions: [0] }).commit(1, 1, 0);
      return lab.committed('history', topic, 1);
    },
    expected: 1,
  },
  {
    rule: 'C8',
    says: 'a commit for a topic or a partition that does not exist is UNKNOWN_TOPIC_OR_PARTITION',
    seen: () => {
      const lab = labWith(1);
      return [
        answer(() => lab.commitOffset('history', 'nowhere', 0, 0)),
        answer(() => lab.commitOffset('history', topic, 1, 0)),
        answer(() => lab.commitOffset('history', topic, -1, 0)),
      ];
    },
    expected: ['UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_OR_PARTITION'],
  },
  {
    rule: 'C8',
    says: 'metadata of 4096 characters is accepted, one more is OFFSET_METADATA_TOO_LARGE and stores nothing',
    seen: () => {
      const lab = labWith(3);
      const commit = (offset: number, metadata: number) =>
        answer(() => lab.commitOffset('history', topic, 0, offset, { metadata: 'm'.repeat(metadata) }));
      return [limits.offsetMetadataChars, commit(1, 4096), commit(2, 4097), lab.committed('history', topic, 0)];
    },
    expected: [4096, 'accepted', 'OFFSET_METADATA_TOO_LARGE', 1],
  },
  {
    rule: 'C8',
    says: 'the client itself refuses a negative offset, and the broker keeps what it had',
    seen: () => {
      const consumer = reader(labAt({ end: 3, committed: 2 }));
      return [answer(() => consumer.commit(0, -1, 0)), offsets(consumer)];
    },
    expected: ['IllegalArgumentException', { position: 2, committed: 2 }],
  },
  {
    rule: 'C12',
    says: 'seek takes effect at the next fetch and commits nothing, forwards and back',
    seen: () => {
      const consumer = reader(labAt({ end: 5, committed: 1 }));
      const forwards = [sought(consumer, 4), consumer.read(0)?.offset, offsets(consumer)];
      return [forwards, [sought(consumer, 0), consumer.read(0)?.offset, offsets(consumer)]];
    },
    expected: [
      [[{ partition: 0, offset: 4, cause: 'seek' }], 4, { position: 5, committed: 1 }],
      [[{ partition: 0, offset: 0, cause: 'seek' }], 0, { position: 1, committed: 1 }],
    ],
  },
  {
    rule: 'C12',
    says: 'seek to a negative offset or in a partition that is not assigned is refused and moves nothing',
    seen: () => {
      const consumer = reader(labWith(3, 3), { reset: 'earliest', partitions: [0] });
      return [
        answer(() => consumer.seek(0, -1)),
        answer(() => consumer.seek(1, 0)),
        offsets(consumer, 0),
        offsets(consumer, 1),
      ];
    },
    expected: [
      'IllegalArgumentException',
      'IllegalStateException',
      { position: 0, committed: null },
      { position: null, committed: null },
    ],
  },
  {
    rule: 'C13',
    says: 'a new group has no offsets: the reset policy decides, whatever other groups have committed',
    seen: () => {
      const lab = labAt({ end: 3, committed: 2 });
      return (['earliest', 'latest'] as const).map((policy) =>
        readAll(reader(lab, { group: `replay-${policy}`, reset: policy })),
      );
    },
    expected: [[`${topic}-0@0 a`, `${topic}-0@1 b`, `${topic}-0@2 c`], []],
  },
  {
    rule: 'C13',
    says: 'groups do not touch each other, nor the log',
    seen: () => {
      const lab = labAt({ end: 3, committed: 2 });
      const other = reader(lab, { group: 'replay', reset: 'earliest' });
      readAll(other);
      other.commit(0, 3, 0);
      return [
        lab.committed('history', topic, 0),
        lab.committed('replay', topic, 0),
        recordsOf(lab.partition(topic, 0)).length,
        bounds(lab.partition(topic, 0)),
      ];
    },
    expected: [2, 3, 3, { start: 0, highWatermark: 3, end: 3 }],
  },
];
