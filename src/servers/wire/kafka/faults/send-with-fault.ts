import { injectedMessage } from '../../../kafka/errors.ts';
import type { ClientSocket } from '../client-socket.ts';
import { type AnyReply, ConnectionLost } from '../cluster.ts';
import { errorReply } from '../codec/error-reply.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { Draft, ReplyBody } from '../codec/messages.ts';
import type { BrokerOutcome, PortEvent } from '../port-event.ts';
import { classifyBrokerReply } from './broker-side.ts';
import type { FaultRule, KafkaFaults, RequestSummary } from './fault-rule.ts';
import { mergeProduceReplies, type ProduceReply, splitProduce } from './partial-produce.ts';
import { readProducedRecords, summarizeFetch, summarizeRequest, type TopicNames } from './request-summary.ts';

/** The link between one client and the cluster. */
export interface Link {
  readonly faults: KafkaFaults;
  readonly topicName: TopicNames;
  readonly client: Pick<ClientSocket, 'isOpen' | 'isStillOpen' | 'staysOpenDuring'>;
  send(request: WireRequest): Promise<AnyReply>;
  report(event: PortEvent): void;
}

interface RuleMatch {
  readonly rule: FaultRule;
  readonly request: RequestSummary;
}

const brokerDidNothing: BrokerOutcome = { did: 'nothing' };

export function expectsReply(request: WireRequest): boolean {
  return request.api !== 'Produce' || request.body.acks !== 0;
}

/**
 * Sends a request to the cluster and returns its reply, injecting the fault of the first matching rule.
 * @throws ConnectionLost for a lost request or reply.
 */
export async function sendWithFault(request: WireRequest, link: Link): Promise<AnyReply> {
  const { topicName } = link;
  if (request.api !== 'Fetch') {
    const match = await takeFault(request, () => summarizeRequest(request, topicName), link);
    return match ? inject(request, match, link) : link.send(request);
  }
  // A fetch may arrive before its records exist. It has no side effects, so rules can be matched against its reply.
  const reply = await link.send(request);
  const summarize = () => summarizeFetch(request, reply as Draft<ReplyBody<'Fetch'>>, topicName);
  const match = await takeFault(request, summarize, link);
  return match ? inject(request, match, { ...link, send: async () => reply }) : reply;
}

/**
 * A disconnected client cannot notice a fault, so its requests leave the rules to other clients. The exception is a
 * producer with acks=0, which may disconnect right after it sends and still loses its records to a fault.
 */
async function takeFault(
  request: WireRequest,
  summarize: () => RequestSummary | null,
  { faults, client, topicName }: Link,
): Promise<RuleMatch | null> {
  const summary = faults.isArmed ? summarize() : null;
  if (!summary) return null;
  if (expectsReply(request) && !(await client.isStillOpen())) return null;
  if (request.api !== 'Produce' || !faults.armed().some(({ readsRecords }) => readsRecords))
    return faults.take(() => summary);
  const records = await readProducedRecords(request, topicName);
  return faults.take(() => ({ ...summary, records }));
}

async function inject(request: WireRequest, match: RuleMatch, link: Link): Promise<AnyReply> {
  const { faults, client, send, report } = link;
  const { fault } = match.rule;
  const reportFault = (broker: BrokerOutcome) => report({ kind: 'fault', broker, ...match });
  const reportRelease = (broker: BrokerOutcome) =>
    report({ kind: 'released', broker, clientWaits: client.isOpen, ...match });

  /** A reply can take long, as in a rebalance. If the client disconnects first, the rule is armed again at once. */
  async function onReply(
    pending: Promise<AnyReply>,
    injectIntoReply: (reply: AnyReply) => Promise<AnyReply>,
  ): Promise<AnyReply> {
    if (!expectsReply(request) || (await client.staysOpenDuring(pending))) return injectIntoReply(await pending);
    faults.putBack(match.rule);
    return pending;
  }

  switch (fault.kind) {
    case 'lost-request':
      reportFault(brokerDidNothing);
      throw new ConnectionLost();
    case 'lost-reply':
      return onReply(send(request), async (reply) => {
        reportFault(classifyBrokerReply(reply));
        throw new ConnectionLost();
      });
    case 'error':
      reportFault(brokerDidNothing);
      return errorReply(request, fault.code, injectedMessage);
    case 'partition-error': {
      const { failed, forwarded } = splitProduce(request as WireRequest<'Produce'>, match, link.topicName);
      const errors = errorReply<'Produce'>(failed, fault.code, injectedMessage);
      if (forwarded.body.topicData.length === 0) {
        reportFault(brokerDidNothing);
        return errors;
      }
      const reply = await onReply(send(forwarded), async (brokerReply) => {
        const outcome = classifyBrokerReply(brokerReply);
        reportFault(outcome.did === 'applied' ? { did: 'partly' } : outcome);
        return brokerReply;
      });
      return mergeProduceReplies(reply as ProduceReply, errors);
    }
    case 'delay': {
      // Start the hold before reporting it, so that a listener can count or release it.
      const isReleased = faults.hold(fault.milliseconds, match.rule);
      reportFault(brokerDidNothing);
      if (!(await isReleased)) throw new ConnectionLost();
      const reply = await send(request);
      reportRelease(classifyBrokerReply(reply));
      return reply;
    }
    case 'late-reply':
      return onReply(send(request), async (reply) => {
        const isReleased = faults.hold(fault.milliseconds, match.rule);
        reportFault(classifyBrokerReply(reply));
        if (!(await isReleased)) throw new ConnectionLost();
        reportRelease(classifyBrokerReply(reply));
        return reply;
      });
  }
}
