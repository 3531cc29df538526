import type { EmitEvent } from '../../../kafka/broker/broker-event.ts';
import type { ErrorName } from '../codec/error-codes.ts';
import { errorReply } from '../codec/error-reply.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../codec/messages.ts';

/** Reports a change in the cluster. */
export type EmitChange = (change: Parameters<EmitEvent>[0]) => void;

/** Whether the part of a request for one topic or group may be forwarded. It is allowed if `error` is null. */
export interface AccessDecision {
  readonly error: ErrorName | null;
  readonly foreign?: { readonly what: 'topic' | 'group'; readonly name: string };
}

type Lists = Readonly<Record<PropertyKey, readonly unknown[] | undefined>>;

/**
 * Passes only the allowed items of the request's `list` to `send`, and adds an error to the reply's `replyList` for
 * each denied item, like a broker with ACLs. Expects one decision per item.
 */
export async function sendAllowed<A extends ApiName, List extends keyof RequestBody<A>>(
  request: { readonly api: A; readonly body: RequestBody<A> },
  { list, replyList }: { readonly list: List; readonly replyList: keyof ReplyBody<A> },
  decisions: readonly AccessDecision[],
  send: (allowed: RequestBody<A>[List]) => Promise<Draft<ReplyBody<A>>>,
): Promise<Draft<ReplyBody<A>>> {
  if (decisions.every(({ error }) => error === null)) return send(request.body[list]);
  const items = request.body[list] as readonly unknown[];
  const allowed = items.filter((_, index) => decisions[index]?.error === null);
  const reply = (allowed.length > 0 ? await send(allowed as RequestBody<A>[List]) : {}) as Lists;
  const errorItems = decisions.flatMap(({ error }, index) => {
    if (error === null) return [];
    const singleItemRequest = {
      ...request,
      body: { ...request.body, [list]: [items[index]] },
    } as unknown as WireRequest;
    return (errorReply(singleItemRequest, error) as Lists)[replyList] ?? [];
  });
  return { ...reply, [replyList]: [...(reply[replyList] ?? []), ...errorItems] } as Draft<ReplyBody<A>>;
}
