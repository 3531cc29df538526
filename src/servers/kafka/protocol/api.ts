// Kafka's protocol as plain data. Fields have the names and meanings of Kafka's message definitions
// (`common/message/*.json`), in the layout of the newest version that names topics. Three things differ: an error code
// is its name, or null for NONE; record batches are parsed; fields about nodes, racks and throttling are left out.

import type { Instant } from '../../../common/base/time.ts';
import type { AlterConfigsReply, AlterConfigsRequest } from './alter-configs.ts';
import type {
  ConsumerGroupDescribeReply,
  ConsumerGroupDescribeRequest,
  ConsumerGroupHeartbeatReply,
  ConsumerGroupHeartbeatRequest,
} from './consumer-group.ts';
import type { CreatePartitionsReply, CreatePartitionsRequest } from './create-partitions.ts';
import type { CreateTopicsReply, CreateTopicsRequest } from './create-topics.ts';
import type { DeleteGroupsReply, DeleteGroupsRequest } from './delete-groups.ts';
import type { DeleteRecordsReply, DeleteRecordsRequest } from './delete-records.ts';
import type { DeleteTopicsReply, DeleteTopicsRequest } from './delete-topics.ts';
import type { DescribeConfigsReply, DescribeConfigsRequest } from './describe-configs.ts';
import type { DescribeGroupsReply, DescribeGroupsRequest } from './describe-groups.ts';
import type { FetchReply, FetchRequest } from './fetch.ts';
import type { HeartbeatReply, HeartbeatRequest } from './heartbeat.ts';
import type { ImpliedHeartbeatsRequest } from './implied-heartbeats.ts';
import type { InitProducerIdReply, InitProducerIdRequest } from './init-producer-id.ts';
import type { JoinGroupReply, JoinGroupRequest } from './join-group.ts';
import type { LeaveGroupReply, LeaveGroupRequest } from './leave-group.ts';
import type { ListGroupsReply, ListGroupsRequest } from './list-groups.ts';
import type { ListOffsetsReply, ListOffsetsRequest } from './list-offsets.ts';
import type { MetadataReply, MetadataRequest } from './metadata.ts';
import type { OffsetCommitReply, OffsetCommitRequest } from './offset-commit.ts';
import type { OffsetFetchReply, OffsetFetchRequest } from './offset-fetch.ts';
import type { OffsetForLeaderEpochReply, OffsetForLeaderEpochRequest } from './offset-for-leader-epoch.ts';
import type { ProduceReply, ProduceRequest } from './produce.ts';
import type { SyncGroupReply, SyncGroupRequest } from './sync-group.ts';
import type {
  AddOffsetsToTxnReply,
  AddOffsetsToTxnRequest,
  AddPartitionsToTxnReply,
  AddPartitionsToTxnRequest,
  EndTxnReply,
  EndTxnRequest,
  TxnOffsetCommitReply,
  TxnOffsetCommitRequest,
} from './transactions.ts';

interface Messages {
  AddOffsetsToTxn: { request: AddOffsetsToTxnRequest; reply: AddOffsetsToTxnReply };
  AddPartitionsToTxn: { request: AddPartitionsToTxnRequest; reply: AddPartitionsToTxnReply };
  AlterConfigs: { request: AlterConfigsRequest; reply: AlterConfigsReply };
  ConsumerGroupDescribe: { request: ConsumerGroupDescribeRequest; reply: ConsumerGroupDescribeReply };
  ConsumerGroupHeartbeat: { request: ConsumerGroupHeartbeatRequest; reply: ConsumerGroupHeartbeatReply };
  CreatePartitions: { request: CreatePartitionsRequest; reply: CreatePartitionsReply };
  CreateTopics: { request: CreateTopicsRequest; reply: CreateTopicsReply };
  DeleteGroups: { request: DeleteGroupsRequest; reply: DeleteGroupsReply };
  DeleteRecords: { request: DeleteRecordsRequest; reply: DeleteRecordsReply };
  DeleteTopics: { request: DeleteTopicsRequest; reply: DeleteTopicsReply };
  DescribeConfigs: { request: DescribeConfigsRequest; reply: DescribeConfigsReply };
  DescribeGroups: { request: DescribeGroupsRequest; reply: DescribeGroupsReply };
  EndTxn: { request: EndTxnRequest; reply: EndTxnReply };
  Fetch: { request: FetchRequest; reply: FetchReply };
  Heartbeat: { request: HeartbeatRequest; reply: HeartbeatReply };
  ImpliedHeartbeats: { request: ImpliedHeartbeatsRequest; reply: HeartbeatReply };
  IncrementalAlterConfigs: { request: AlterConfigsRequest; reply: AlterConfigsReply };
  InitProducerId: { request: InitProducerIdRequest; reply: InitProducerIdReply };
  JoinGroup: { request: JoinGroupRequest; reply: JoinGroupReply };
  LeaveGroup: { request: LeaveGroupRequest; reply: LeaveGroupReply };
  ListGroups: { request: ListGroupsRequest; reply: ListGroupsReply };
  ListOffsets: { request: ListOffsetsRequest; reply: ListOffsetsReply };
  Metadata: { request: MetadataRequest; reply: MetadataReply };
  OffsetCommit: { request: OffsetCommitRequest; reply: OffsetCommitReply };
  OffsetFetch: { request: OffsetFetchRequest; reply: OffsetFetchReply };
  OffsetForLeaderEpoch: { request: OffsetForLeaderEpochRequest; reply: OffsetForLeaderEpochReply };
  Produce: { request: ProduceRequest; reply: ProduceReply };
  SyncGroup: { request: SyncGroupRequest; reply: SyncGroupReply };
  TxnOffsetCommit: { request: TxnOffsetCommitRequest; reply: TxnOffsetCommitReply };
}

export type Api = keyof Messages;
export type Body<A extends Api> = Messages[A]['request'];
export type Reply<A extends Api> = Messages[A]['reply'];

export interface Request<A extends Api> {
  readonly api: A;
  /** Absent for the newest version. */
  readonly apiVersion?: number;
  readonly clientId: string;
  /** When the request arrives. The broker has no clock. */
  readonly now: Instant;
  /** Makes the broker answer even while it is down. */
  readonly ignoresOutage?: boolean;
  readonly body: Body<A>;
}

/** `now` is the time of the request or tick that has completed the reply. */
export type Respond<A extends Api> = (reply: Reply<A>, now: Instant) => void;

/** The broker interface that clients use. */
export interface Endpoint {
  /**
   * Calls `respond` at most once: immediately or, for a delayed request, during a later request or tick. `respond` may
   * send the next request.
   */
  handle<A extends Api>(request: Request<A>, respond: Respond<A>): void;
}
