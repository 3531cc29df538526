import type { PictureReplicas } from '../../simulator/picture/picture.ts';
import type { ScenePartition } from '../../simulator/picture/scene-partition.ts';
import { inSyncBrokers } from '../../simulator/trace/log-event.ts';
import { Term } from '../popup/terms.tsx';
import { recordName } from './cell.tsx';
import type { LogSpace } from './reserved-space.ts';
import type { View } from './view.ts';
import './replicas.css';

const maxRecords = 3;

interface Props {
  readonly view: View;
  readonly log: ScenePartition;
  readonly logSpace: LogSpace;
  readonly state: PictureReplicas;
  readonly minInSync: number;
}

/** The in-sync set of a partition, and each broker with the latest records of its own copy. */
export function Replicas({ view: { words, events }, log, logSpace, state, minInSync }: Props) {
  const inSyncCount = inSyncBrokers(state).length;
  const lines = Math.max(1, Math.min(maxRecords, logSpace.cells.length - 1));
  return (
    <div class="place-replicas" style={{ '--records': String(lines) }}>
      <div class="place-note" data-short={state.leader === null || inSyncCount < minInSync}>
        <Term term="in-sync replicas">{words.inSync}</Term>: {words.outOf(inSyncCount, state.replicas.length)}
        {` · ${state.leader === null ? words.noLeader : words.minInSync(minInSync)}`}
      </div>
      {state.replicas.map((replica) => {
        const { broker, logEnd, inSync, state: health } = replica;
        const isLeader = broker === state.leader;
        const followerRole = health === 'running' ? 'follower' : health;
        const records = log.recordsOn(replica).slice(-lines);
        return (
          <div key={broker} data-replica={broker} data-health={health} data-in-sync={inSync} data-leader={isLeader}>
            <p>
              <b>{words.brokerNumber(broker)}</b> <em>{words.replicaStates[isLeader ? 'leader' : followerRole]}</em>
            </p>
            <div class="place-copy">
              {records.map((record) => (
                <div key={record.offset} class="place-event" data-color={events.colorOf(record.event)}>
                  {record.offset} <b>{recordName(record)}</b>
                </div>
              ))}
              {records.length === 0 && words.emptyLog}
            </div>
            <p class="place-role">
              <span>{inSync ? `● ${words.inSync}` : `○ ${words.outOfSync}`}</span> <span>{words.logEnd(logEnd)}</span>
            </p>
          </div>
        );
      })}
      <div class="place-note">{words.sharedLog}</div>
    </div>
  );
}
