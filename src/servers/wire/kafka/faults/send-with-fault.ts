import { injectedMessage } from '../../../kafka/errors.js';
import { type AnyReply, ConnectionLost } from '../cluster.js';
import { errorReply } from '../codec/error-reply.js';
import type { WireRequest } from '../codec/frames.js';
import type { Draft, ReplyBody } from '../codec/messages.js';
import type { BrokerOutcome, PortEvent } from '../port-event.js';
import { classifyBrokerReply } from './broker-side.js';
import type { FaultRule, KafkaFaults, RequestSummary } from './fault-rule.js';
import { summarizeFetch, summarizeRequest, type TopicNames } from './request-summary.js';

/** The link between one client and the cluster. */
export interface Link {
  readonly faults: KafkaFaults;
  readonly topicName: TopicNames;
  send(request: WireRequest): Promise<AnyReply>;
  report(event: PortEvent): void;
  clientWaits(): boolean;
}

const nothing: BrokerOutcome = { did: 'nothing' };

/**
 * Sends a request to the cluster and returns its reply, injecting the fault of the first matching rule.
 * @throws ConnectionLost for a lost request or reply.
 */
export async function sendWithFault(request: WireRequest, link: Link): Promise<AnyReply> {
  const { faults, topicName } = link;
  if (request.api !== 'Fetch') {
    const hit = faults.take(() => summarizeRequest(request, topicName));
    return hit ? inject(request, hit, () => link.send(request), link) : link.send(request);
  }
  // A fetch may arrive before its records exist. It has no side effects, so rules can be matched against its reply.
  const reply = await link.send(request);
  const hit = faults.take(() => summarizeFetch(request, reply as Draft<ReplyBody<'Fetch'>>, topicName));
  return hit ? inject(request, hit, async () => reply, link) : reply;
}

async function inject(
  request: WireRequest,
  hit: { readonly rule: FaultRule; readonly request: RequestSummary },
  send: () => Promise<AnyReply>,
  { faults, report, clientWaits }: Link,
): Promise<AnyReply> {
  const { fault } = hit.rule;
  const fired = (broker: BrokerOutcome) => report({ kind: 'fault', broker, ...hit });
  const released = (broker: BrokerOutcome) => report({ kind: 'released', broker, clientWaits: clientWaits(), ...hit });
  switch (fault.kind) {
    case 'lost-request':
      fired(nothing);
      throw new ConnectionLost();
    case 'lost-reply':
      fired(classifyBrokerReply(await send()));
      throw new ConnectionLost();
    case 'error':
      fired(nothing);
      return errorReply(request, fault.code, injectedMessage);
    case 'delay': {
      // Start the hold before reporting it, so that a listener can count or release it.
      const held = faults.hold(fault.milliseconds, hit.rule);
      fired(nothing);
      if (!(await held)) throw new ConnectionLost();
      const reply = await send();
      released(classifyBrokerReply(reply));
      return reply;
    }
    case 'late-reply': {
      const reply = await send();
      const held = faults.hold(fault.milliseconds, hit.rule);
      fired(classifyBrokerReply(reply));
      if (!(await held)) throw new ConnectionLost();
      released(classifyBrokerReply(reply));
      return reply;
    }
  }
}
