import { effectOnRequest, isCrash } from '../../../common/model/fault.ts';
import { isLocalCall } from '../../picture/nodes.ts';
import type { Message } from '../../picture/picture.ts';

/** The delivery status of an operation's request and reply in one moment. Each is null if nothing happens to it. */
export interface Legs {
  readonly request: 'unsent' | 'arrives' | 'lost' | 'delayed' | null;
  readonly reply: 'arrives' | 'error' | 'lost' | 'delayed' | null;
}

/**
 * Determines the delivery status of the request and the reply. `previousMessage` is the same operation in its previous moment.
 */
export function classifyLegs(message: Message, previousMessage: Message | undefined): Legs {
  const { client, server, fault } = message;
  if (message.isLocal) return { request: null, reply: null };
  const wasSent = isCrash(fault) && effectOnRequest(fault) !== 'unsent' && !isLocalCall(message);
  const crashedBeforeSending = client === 'crashed' && server === 'nothing' && !wasSent;
  if (!previousMessage && (client === 'not-sent' || crashedBeforeSending)) return { request: 'unsent', reply: null };
  let request: Legs['request'] = 'arrives';
  if (server === 'pending') request = 'delayed';
  else if (server === 'nothing') request = 'lost';
  const isRequestSettled = previousMessage !== undefined && previousMessage.server !== 'pending' && !message.isRetry;
  return { request: isRequestSettled ? null : request, reply: classifyReply(message) };
}

export function hasAnswered({ server }: Message): boolean {
  return server === 'done' || server === 'refused';
}

function classifyReply(message: Message): Legs['reply'] {
  if (!hasAnswered(message) || message.oneWay) return null;
  switch (message.client) {
    case 'ok':
      return message.server === 'done' ? 'arrives' : null;
    case 'error':
    case 'not-sent':
      return 'error';
    case 'waiting':
      return 'delayed';
    case 'no-reply':
    case 'crashed':
      return 'lost';
  }
}
