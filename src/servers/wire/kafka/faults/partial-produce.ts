// Splits a produce request for a `partition-error` fault, and joins the replies to its parts.

import type { WireRequest } from '../codec/frames.ts';
import type { Draft, ReplyBody } from '../codec/messages.ts';
import { type FaultRule, matchesPartition, type RequestSummary } from './fault-rule.ts';
import type { TopicNames } from './request-summary.ts';

type Produce = WireRequest<'Produce'>;
export type ProduceReply = Draft<ReplyBody<'Produce'>>;

/** `failed` has the partitions that match the rule, and `forwarded` has the others. */
export function splitProduce(
  request: Produce,
  { rule, request: { records = [] } }: { readonly rule: FaultRule; readonly request: RequestSummary },
  topicName: TopicNames,
): { readonly failed: Produce; readonly forwarded: Produce } {
  const refused = rule.refusesRecord && records.filter(rule.refusesRecord);
  const fails = (topic: string, partition: number) =>
    matchesPartition(rule, { topic, partition, offset: null }) &&
    (refused?.some((record) => record.topic === topic && record.partition === partition) ?? true);
  function select({ isMatching }: { readonly isMatching: boolean }): Produce {
    const topicData = request.body.topicData.flatMap((data) => {
      const topic = data.name || (topicName(data.topicId) ?? '');
      const partitionData = data.partitionData.filter(({ index }) => fails(topic, index) === isMatching);
      return partitionData.length > 0 ? [{ ...data, partitionData }] : [];
    });
    return { ...request, body: { ...request.body, topicData } };
  }
  return { failed: select({ isMatching: true }), forwarded: select({ isMatching: false }) };
}

/** Lists each topic once, as a broker does. `failed` identifies topics as the request did, by name or by id. */
export function mergeProduceReplies(forwarded: ProduceReply, failed: ProduceReply): ProduceReply {
  const responses = [...(forwarded.responses ?? [])];
  for (const topic of failed.responses ?? []) {
    const index = responses.findIndex(({ name, topicId }) =>
      topic.name ? name === topic.name : topicId === topic.topicId,
    );
    const partitionResponses = [...(responses[index]?.partitionResponses ?? []), ...(topic.partitionResponses ?? [])];
    const merged = { ...topic, partitionResponses };
    if (index < 0) responses.push(merged);
    else responses[index] = merged;
  }
  return { ...forwarded, responses };
}
