import { assertDefined } from '../../common/base/assert.ts';
import type { PartitionOffset } from '../../common/model/record.ts';
import { commitException } from '../../servers/kafka/client/exceptions.ts';
import { partitionName } from '../../servers/kafka/client/topic-partition.ts';
import { KafkaRejection } from '../../servers/kafka/errors.ts';
import type { ConsumerSession } from '../../simulator/engine/clients/consumer-session.ts';
import { kafkaClient } from '../../simulator/engine/operations/client-library.ts';
import { injectedFailure, KafkaCall } from '../../simulator/engine/operations/kafka-call.ts';
import { type ServerResult, successResult } from '../../simulator/engine/operations/server-call.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import type { HeldRecords } from '../loops/records.ts';
import { type Exchange, loseRequest, toFailure } from './exchange.ts';
import type { LastingFaults } from './lasting-faults.ts';
import type { Members } from './members.ts';

/** Commits the offsets of one request together. The operation's result names the last one. */
class CommitCall extends KafkaCall {
  readonly consumer: ConsumerSession;
  readonly offsets: readonly (PartitionOffset & { readonly metadata: string })[];
  readonly isMember: () => boolean;
  readonly name = 'commit-offset';
  override readonly client = { ...kafkaClient, noReply: loseRequest };

  constructor(
    consumer: ConsumerSession,
    offsets: readonly (PartitionOffset & { readonly metadata: string })[],
    isMember: () => boolean,
  ) {
    super(consumer.world);
    this.consumer = consumer;
    this.offsets = offsets;
    this.isMember = isMember;
  }

  execute(): ServerResult {
    const { consumer, offsets, world } = this;
    if (!this.isMember())
      throw new KafkaRejection('UNKNOWN_MEMBER_ID', 'the group has removed the member', 'CommitFailedException');
    for (const { topic, partition, offset, metadata } of offsets) {
      consumer.client.commit(partition, offset, world.now(), metadata, topic);
      consumer.recordEvents();
    }
    const { topic, partition, offset } = assertDefined(offsets.at(-1), 'offset');
    return successResult({ kind: 'offset', topic, partition, offset });
  }

  async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, commitException(code, 'sync'));
  }
}

interface Committer {
  readonly instance: ProgramInstance;
  readonly members: Members;
  readonly held: HeldRecords;
  readonly lastingFaults: LastingFaults;
  readonly resetPartitions: Set<string>;
}

export async function commitOffsets(
  { instance, members, held, lastingFaults, resetPartitions }: Committer,
  exchange: Exchange<'OffsetCommit'>,
  location: string | null,
): Promise<void> {
  const { groupId, memberId, topics } = exchange.body;
  const { consumer } = instance.process;
  const requested = topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, committedOffset: offset, committedMetadata }) => {
      return { topic, partition, offset, metadata: committedMetadata ?? '' };
    }),
  );
  if (consumer?.group.name !== groupId) return exchange.reply({ topics });
  for (const next of requested) {
    if (next.offset < 0) resetPartitions.add(partitionName(next));
    else resetPartitions.delete(partitionName(next));
  }
  const offsets = requested.filter(({ offset }) => offset >= 0);
  if (offsets.length === 0) return exchange.reply({ topics });
  const content = JSON.stringify(offsets);
  const retryError = lastingFaults.refuse('commit-offset', [content]);
  if (retryError) return exchange.fail(retryError);
  const { failure, lasts } = await instance.request({
    locate: () => ({ label: 'commit offset', location }),
    content: offsets,
    summary: `commit offset ${content}`,
    createCall: () => {
      for (const next of offsets) held.concludeUpTo({ ...next, offset: next.offset - 1 });
      return new CommitCall(consumer, offsets, () => members.isCurrent(memberId));
    },
    toReply: (result) => ({ failure: toFailure(result), lasts: lastingFaults.isCurrent }),
  });
  if (failure && lasts) lastingFaults.begin('commit-offset', failure, content);
  if (failure) exchange.fail(failure);
  else exchange.reply({ topics });
}
