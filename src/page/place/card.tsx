import type { CastMember, Moment } from '../../trace/picture.js';
import { clientFact, type Fact, Slot, serverFact } from './slot.js';
import { Broker, Database, Ledger } from './stores.js';
import { titleOf, type View } from './view.js';

interface CardProps {
  readonly view: View;
  readonly member: CastMember;
}

export function Card({ view, member }: CardProps) {
  const { scene, moment, words } = view;
  const state = member.kind === 'broker' && !scene.isBrokerUp ? 'down' : (scene.states.get(member.id) ?? 'running');
  const title = titleOf(view, member);
  const isActive = moment?.actor === member.id || moment?.message?.to === member.id;
  const group = { role: 'group', 'aria-label': title } as const;
  return (
    <div class="place-card" {...group} data-member={member.id} data-state={state} data-active={isActive}>
      <div class="place-badge">
        {state !== 'running' ? <b>{words.states[state]}</b> : <Waiting view={view} member={member} />}
      </div>
      <div class="place-title">
        <div class="place-name">{title}</div>
        <div class="place-role">{roleOf(view, member)}</div>
      </div>
      {member.kind === 'participant' ? <Memory view={view} member={member} /> : <Result view={view} member={member} />}
      {member.kind === 'broker' && <Broker view={view} member={member} />}
      {member.kind === 'database' && <Database view={view} member={member} />}
      {member.kind === 'outside' && <Ledger view={view} />}
    </div>
  );
}

function roleOf(view: View, member: CastMember): string {
  const { words, picture } = view;
  if (member.kind === 'database') return member.replicaOf ? words.replica(member.replicaOf) : words.database;
  if (member.kind !== 'participant') return member.kind === 'broker' ? words.broker : words.noRollback;
  const consumers = picture.cast.filter((other) => other.kind === 'participant' && other.group !== null);
  return words.roles[member.role] + (member.group && consumers.length > 1 ? `, ${words.group(member.group)}` : '');
}

function Waiting({ view: { scene, words }, member }: CardProps) {
  const message = scene.memory.get(member.id)?.message;
  return message?.client === 'waiting' ? <b>{words.waits}</b> : null;
}

function volumeOf({ moment }: View, source: Moment | undefined) {
  if (source !== moment) return 'past';
  return moment?.message?.differs ? 'loud' : 'now';
}

function Memory({ view, member: { id } }: CardProps) {
  const { picture, scene, moment, room, words } = view;
  const source = moment?.actor === id && moment.message ? moment : scene.memory.get(id);
  const lost: Fact = { tone: 'lost', text: words.memoryLost };
  const fact = clientFact(view, source) ?? (scene.states.get(id) === 'crashed' ? lost : undefined);
  const facts = picture.moments.filter(({ actor }) => actor === id).map((each) => clientFact(view, each));
  if (room.last.states.has(id)) facts.push(lost);
  return (
    <>
      <Slot label={words.knows} fact={fact} facts={facts} volume={source ? volumeOf(view, source) : 'past'} />
      {room.last.assignments.has(id) && room.last.assignments.size > 1 && (
        <div class="place-note">{words.assigned(scene.assignments.get(id)?.join(', ') ?? '')}</div>
      )}
    </>
  );
}

/** An older result is labelled as such, because a rollback or a timeout may have overtaken it. */
function Result({ view, member: { id } }: CardProps) {
  const { picture, scene, moment, words } = view;
  const isHere = ({ message }: Moment) => message?.to === id;
  const facts = picture.moments.filter(isHere).map((each) => serverFact(view, each));
  if (facts.length === 0) return null;
  // A request that the client never sent must not hide the server's last result.
  const isShown = (each: Moment) => isHere(each) && (each === moment || each.message?.client !== 'not-sent');
  const source = picture.moments.slice(0, scene.at).findLast(isShown);
  const label = source && source !== moment ? words.earlier : words.has;
  return <Slot label={label} fact={serverFact(view, source)} facts={facts} volume={volumeOf(view, source)} />;
}
