import { effectOnRequest } from '../../common/model/fault.ts';
import { clientId, findReplication, isLocalCall } from '../../simulator/picture/nodes.ts';
import type { Message } from '../../simulator/picture/picture.ts';
import type { Labels } from './labels.ts';
import type { View } from './view.ts';

/** The delivery state of a request or reply. */
export type DeliveryState = 'arrived' | 'lost' | 'hanging' | 'none';

export function messageLegs(message: Message): { request: DeliveryState; reply: DeliveryState } {
  const { client, server, fault, oneWay } = message;
  if (client === 'not-sent' || effectOnRequest(fault) === 'unsent' || isLocalCall(message))
    return { request: 'none', reply: 'none' };
  if (server === 'pending') return { request: 'hanging', reply: 'none' };
  if (client === 'ok' && (oneWay || server !== 'done'))
    return { request: server === 'nothing' ? 'lost' : 'arrived', reply: 'none' };
  if (client === 'ok' || client === 'error') return { request: 'arrived', reply: 'arrived' };
  if (server === 'nothing') return { request: 'lost', reply: 'none' };
  return { request: 'arrived', reply: client !== 'waiting' ? 'lost' : 'hanging' };
}

/** The state of one arrow of the data flow at the current moment. */
export function describeHop(
  { picture, moment }: View,
  from: string,
  to: string,
): { leg: DeliveryState; isReversed: boolean } {
  const message = moment?.message;
  const activeIds = [moment?.actor, message?.to ?? findReplication(picture, moment)?.from];
  if (!activeIds.includes(from) || !activeIds.includes(to)) return { leg: 'none', isReversed: false };
  return {
    leg: message ? messageLegs(message).request : 'arrived',
    // A program may both read and write Kafka, so the current arrow follows the record.
    isReversed: message?.operation === (moment?.actor === from ? 'fetch' : 'produce'),
  };
}

/** The only arrow of an endpoint's response is a reply to its client. */
export function requestLabel(message: Message, words: Labels): string {
  const { request } = messageLegs(message);
  return message.to === clientId ? words.reply[request] : words.request[request];
}

/** Says why a request got no reply. */
export function silenceLabel(message: Message, words: Labels): string {
  return messageLegs(message).request === 'arrived' ? replyLabel(message, words) : requestLabel(message, words);
}

export function replyLabel(message: Message, words: Labels): string {
  if (message.to === clientId) return '';
  const { reply } = messageLegs(message);
  if (message.oneWay) return words.oneWay;
  if (message.client === 'error') return words.error;
  if (reply === 'hanging' && message.server === 'blocked') return words.blocked;
  return reply === 'lost' && message.client === 'crashed' ? words.unread : words.reply[reply];
}
