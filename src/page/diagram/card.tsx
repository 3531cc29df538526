import { clientId, externalSystemId } from '../../simulator/picture/nodes.ts';
import type { PictureNode } from '../../simulator/picture/picture.ts';
import { Prose } from '../popup/terms.tsx';
import { Broker, Database, ExternalCalls } from './stores.tsx';
import { titleOf, type View } from './view.ts';

interface CardProps {
  readonly view: View;
  readonly member: PictureNode;
}

export function stateOf({ scene }: View, { kind, id }: PictureNode) {
  return kind === 'broker' && !scene.isBrokerUp ? 'down' : (scene.states.get(id) ?? 'running');
}

/** A server. `width` is its share of the row. */
export function Card({
  view,
  member,
  isLater,
  width,
}: CardProps & { readonly width?: number; readonly isLater?: boolean }) {
  const { moment } = view;
  const title = titleOf(view, member);
  const role = describeRole(view, member);
  const isActive =
    moment?.actor === member.id || (moment?.message?.to === member.id && moment.message.fault !== 'crash-before');
  const group = { role: 'group', 'aria-label': title } as const;
  return (
    <div
      class="place-card"
      style={{ '--width': String(width ?? 0) }}
      {...group}
      data-member={member.id}
      data-state={stateOf(view, member)}
      data-active={isActive}
      data-name={title}
      data-later={isLater}
    >
      <Badge view={view} member={member} />
      <div class="place-title">
        <div class="place-name">{title}</div>
        <div class="place-role">{role !== title && <Prose text={role} />}</div>
      </div>
      {member.id === clientId && <LastResponse view={view} />}
      {member.kind === 'broker' && <Broker view={view} member={member} />}
      {member.kind === 'database' && <Database view={view} member={member} />}
      {member.id === externalSystemId && <ExternalCalls view={view} />}
    </div>
  );
}

export function describeRole(view: View, member: PictureNode): string {
  const { words, picture } = view;
  if (member.kind === 'database' && member.replicaOf) return words.replica(member.replicaOf);
  if (member.kind === 'database') return titleOf(view, member) === 'PostgreSQL' ? member.name : 'PostgreSQL';
  if (member.id === clientId) return words.sendsRequests;
  if (member.kind !== 'participant') return member.kind === 'broker' ? words.broker : words.noRollback;
  const groups = new Set(
    picture.cast.flatMap((other) => (other.kind === 'participant' && other.group ? [other.group] : [])),
  );
  const isGroupInformative = groups.size > 1 && member.group !== member.name;
  const group = isGroupInformative && member.group && words.group(member.group);
  return [words.roles[member.role], group, member.readsCommitted && 'read_committed'].filter(Boolean).join(', ');
}

export function Badge({ view, member }: CardProps) {
  const { scene, words } = view;
  const state = stateOf(view, member);
  const isWaiting = scene.memory.get(member.id)?.message?.client === 'waiting';
  return (
    <div class="place-badge">
      {state !== 'running' ? <b data-badge={state}>{words.states[state]}</b> : isWaiting && <b>{words.waiting}</b>}
      {scene.evicted.has(member.id) && <b data-badge="evicted">{words.evicted}</b>}
      {scene.fenced.has(member.id) && <b data-badge="fenced">✕ fenced</b>}
    </div>
  );
}

function LastResponse({ view: { picture, scene, lang } }: { view: View }) {
  const response = picture.moments.slice(0, scene.at).findLast(({ message }) => message?.to === clientId);
  return <p class="place-response">{response?.message?.serverHas[lang]}</p>;
}
