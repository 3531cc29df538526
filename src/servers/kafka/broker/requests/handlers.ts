import type { Api, Reply, Request, Respond } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';
import { addOffsetsToTxn, addPartitionsToTxn } from './add-to-txn.js';
import { alterConfigs } from './alter-configs.js';
import { createPartitions } from './create-partitions.js';
import { createTopics } from './create-topics.js';
import { deleteGroups } from './delete-groups.js';
import { deleteRecords } from './delete-records.js';
import { deleteTopics } from './delete-topics.js';
import { describeConfigs } from './describe-configs.js';
import { describeGroups } from './describe-groups.js';
import { endTxn } from './end-txn.js';
import { fetch } from './fetch.js';
import { heartbeat } from './heartbeat.js';
import { impliedHeartbeats } from './implied-heartbeats.js';
import { initProducerId } from './init-producer-id.js';
import { joinGroup } from './join-group.js';
import { leaveGroup } from './leave-group.js';
import { listGroups } from './list-groups.js';
import { listOffsets } from './list-offsets.js';
import { metadata } from './metadata.js';
import { offsetCommit } from './offset-commit.js';
import { offsetFetch } from './offset-fetch.js';
import { offsetForLeaderEpoch } from './offset-for-leader-epoch.js';
import { produce } from './produce.js';
import { syncGroup } from './sync-group.js';
import { txnOffsetCommit } from './txn-offset-commit.js';

type Handler<A extends Api> = (state: BrokerState, request: Request<A>, respond: Respond<A>) => void;

function respondImmediately<A extends Api>(replyTo: (state: BrokerState, request: Request<A>) => Reply<A>): Handler<A> {
  return (state, request, respond) => respond(replyTo(state, request), request.now);
}

export const handlers: { readonly [A in Api]: Handler<A> } = {
  AddOffsetsToTxn: respondImmediately(addOffsetsToTxn),
  AddPartitionsToTxn: respondImmediately(addPartitionsToTxn),
  AlterConfigs: respondImmediately<'AlterConfigs'>(alterConfigs),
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
