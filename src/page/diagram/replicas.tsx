import type { PictureReplicas } from '../../output/picture/picture.js';
import { inSyncBrokers } from '../../simulator/trace/log-event.js';
import { Term } from '../popup/terms.js';
import type { View } from './view.js';

/** The in-sync set of a partition, and a line for each replica. */
export function Replicas({
  view: { words },
  state,
  minInSync,
}: {
  view: View;
  state: PictureReplicas;
  minInSync: number;
}) {
  const inSync = inSyncBrokers(state);
  return (
    <div class="place-replicas">
      <div class="place-note" data-short={state.leader === null || inSync.length < minInSync}>
        <Term term="in-sync replicas">{words.inSync}</Term>: {words.outOf(inSync.length, state.replicas.length)}
        {state.leader === null ? ` · ${words.noLeader}` : minInSync > 1 && ` · ${words.minInSync(minInSync)}`}
      </div>
      {state.replicas.map(({ broker, logEnd, inSync, state: health }) => {
        const isLeader = broker === state.leader;
        const role = isLeader ? words.replicaStates.leader : health !== 'running' && words.replicaStates[health];
        const text = [words.brokerNumber(broker), role, words.logEnd(logEnd)].filter(Boolean).join(' · ');
        return (
          <div
            key={broker}
            class="place-note"
            title={text}
            data-replica={broker}
            data-in-sync={inSync}
            data-leader={isLeader}
          >
            <span role="img" aria-label={inSync ? words.inSync : words.outOfSync}>
              {inSync ? '●' : '○'}
            </span>{' '}
            {text}
          </div>
        );
      })}
    </div>
  );
}
