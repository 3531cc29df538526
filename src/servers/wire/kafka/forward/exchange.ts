import type { Address, PortHost } from '../cluster.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../codec/messages.ts';
import type { PortRejection } from '../port-event.ts';
import type { AccessDecision, EmitChange } from './access-decision.ts';
import type { Brokers } from './brokers.ts';
import type { GroupEvents } from './group-events.ts';
import type { LogEvents } from './log-events.ts';
import type { OwnedGroups } from './owned-groups.ts';
import type { OwnedTopics } from './owned-topics.ts';
import type { OwnedTransactions } from './owned-transactions.ts';

/** The state shared by all connections to one real cluster. */
export interface ForwardingState {
  readonly brokers: Brokers;
  readonly topics: OwnedTopics;
  readonly groups: OwnedGroups;
  readonly transactions: OwnedTransactions;
  readonly logEvents: LogEvents;
  readonly groupEvents: GroupEvents;
  readonly emit: EmitChange;
}

/** The context for forwarding one client request. */
export interface ForwardContext<A extends ApiName> extends ForwardingState {
  readonly host: PortHost;
  /** Sends the request on the client's own connection, with these fields replaced. */
  send(changes?: Draft<RequestBody<A>>, version?: number): Promise<ReplyBody<A>>;
  refuse(rejection: PortRejection): void;
}

export type Handler<A extends ApiName> = (
  request: WireRequest<A>,
  context: ForwardContext<A>,
) => Promise<Draft<ReplyBody<A>>>;

export type Handlers<Names extends ApiName> = { readonly [A in Names]: Handler<A> };

/** Reports each attempt to access a topic or group that the run does not own, and returns its input. */
export function reportForeignAccess(
  { refuse }: Pick<ForwardContext<ApiName>, 'refuse'>,
  decisions: readonly AccessDecision[],
) {
  for (const { foreign } of decisions) if (foreign) refuse({ reason: 'foreign', ...foreign });
  return decisions;
}

/** Replaces a broker's address with the address of its local proxy listener. */
export async function withProxyAddress<Node extends Address & { readonly nodeId: number }>(
  { brokers, host }: Pick<ForwardContext<ApiName>, 'brokers' | 'host'>,
  node: Node,
): Promise<Node> {
  if (node.nodeId < 0 || node.port <= 0) return { ...node, host: '', port: -1 };
  brokers.remember(node);
  const { host: name, port } = await host.listenerFor(node.nodeId);
  return { ...node, host: name, port };
}
