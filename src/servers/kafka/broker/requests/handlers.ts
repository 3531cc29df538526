import type { Api, Reply, Request, Respond } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { addOffsetsToTxn, addPartitionsToTxn } from './add-to-txn.ts';
import { alterConfigs } from './alter-configs.ts';
import { consumerGroupDescribe } from './consumer-group-describe.ts';
import { consumerGroupHeartbeat } from './consumer-group-heartbeat.ts';
import { createPartitions } from './create-partitions.ts';
import { createTopics } from './create-topics.ts';
import { deleteGroups } from './delete-groups.ts';
import { deleteRecords } from './delete-records.ts';
import { deleteTopics } from './delete-topics.ts';
import { describeConfigs } from './describe-configs.ts';
import { describeGroups } from './describe-groups.ts';
import { endTxn } from './end-txn.ts';
import { fetch } from './fetch.ts';
import { heartbeat } from './heartbeat.ts';
import { impliedHeartbeats } from './implied-heartbeats.ts';
import { initProducerId } from './init-producer-id.ts';
import { joinGroup } from './join-group.ts';
import { leaveGroup } from './leave-group.ts';
import { listGroups } from './list-groups.ts';
import { listOffsets } from './list-offsets.ts';
import { metadata } from './metadata.ts';
import { offsetCommit } from './offset-commit.ts';
import { offsetFetch } from './offset-fetch.ts';
import { offsetForLeaderEpoch } from './offset-for-leader-epoch.ts';
import { produce } from './produce.ts';
import { syncGroup } from './sync-group.ts';
import { txnOffsetCommit } from './txn-offset-commit.ts';

type Handler<A extends Api> = (state: BrokerState, request: Request<A>, respond: Respond<A>) => void;

function respondImmediately<A extends Api>(replyTo: (state: BrokerState, request: Request<A>) => Reply<A>): Handler<A> {
  return (state, request, respond) => respond(replyTo(state, request), request.now);
}

export const handlers: { readonly [A in Api]: Handler<A> } = {
  AddOffsetsToTxn: respondImmediately(addOffsetsToTxn),
  AddPartitionsToTxn: respondImmediately(addPartitionsToTxn),
  AlterConfigs: respondImmediately<'AlterConfigs'>(alterConfigs),
  ConsumerGroupDescribe: respondImmediately(consumerGroupDescribe),
  ConsumerGroupHeartbeat: respondImmediately(consumerGroupHeartbeat),
  CreatePartitions: respondImmediately(createPartitions),
  CreateTopics: respondImmediately(createTopics),
  DeleteGroups: respondImmediately(deleteGroups),
  DeleteRecords: respondImmediately(deleteRecords),
  DeleteTopics: respondImmediately(deleteTopics),
  DescribeConfigs: respondImmediately(describeConfigs),
  DescribeGroups: respondImmediately(describeGroups),
  EndTxn: respondImmediately(endTxn),
  Fetch: fetch,
  Heartbeat: respondImmediately(heartbeat),
  ImpliedHeartbeats: respondImmediately(impliedHeartbeats),
  IncrementalAlterConfigs: respondImmediately<'IncrementalAlterConfigs'>(alterConfigs),
  InitProducerId: respondImmediately(initProducerId),
  JoinGroup: joinGroup,
  LeaveGroup: respondImmediately(leaveGroup),
  ListGroups: respondImmediately(listGroups),
  ListOffsets: respondImmediately(listOffsets),
  Metadata: respondImmediately(metadata),
  OffsetCommit: respondImmediately(offsetCommit),
  OffsetFetch: respondImmediately(offsetFetch),
  OffsetForLeaderEpoch: respondImmediately(offsetForLeaderEpoch),
  Produce: produce,
  SyncGroup: syncGroup,
  TxnOffsetCommit: respondImmediately(txnOffsetCommit),
};
