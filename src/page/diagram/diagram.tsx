import { useMemo, useRef } from 'preact/hooks';
import type { Language } from '../../model/text.js';
import type { Picture } from '../../picture/picture.js';
import { sceneAt } from '../../picture/scene.js';
import { Card } from './card.js';
import { columnsOf, needsLane } from './columns.js';
import { Exchange, Request } from './exchange.js';
import { serverInFocus } from './focus.js';
import { gridOf } from './grid.js';
import { IdleDatabases } from './idle.js';
import { labels } from './labels.js';
import { roomOf } from './room.js';
import type { View } from './view.js';
import { Wires } from './wires.js';
import './card.css';
import './diagram.css';
import './narrow.css';

/** The participants and servers after `at` moments, with the request of the last one. */
export function Diagram({ picture, at, lang }: { picture: Picture; at: number; lang: Language }) {
  const room = useMemo(() => roomOf(picture), [picture]);
  const columns = useMemo(() => columnsOf(picture), [picture]);
  const scene = useMemo(() => sceneAt(picture, at), [picture, at]);
  // Only a step forward is animated: after a jump or a step back, nothing has travelled.
  const last = useRef({ at, isForward: false });
  if (last.current.at !== at) last.current = { at, isForward: at === last.current.at + 1 };
  const view: View = {
    picture,
    cast: columns.flat(),
    scene,
    room,
    moment: picture.moments[scene.at - 1],
    lang,
    words: labels[lang],
  };
  const { tracks, least, most } = useMemo(() => gridOf(columns, room), [columns, room]);
  const hasLane = useMemo(() => needsLane(picture, columns), [picture, columns]);
  const focus = serverInFocus(picture.moments, scene.at);
  return (
    <div
      class="place"
      style={{ '--tracks': tracks, '--least': `${least}px`, '--most': `${most}px` }}
      data-at={scene.at}
      data-differs={view.moment?.message?.differs ?? false}
      data-moving={last.current.isForward}
    >
      <div class="place-body">
        <Exchange view={view} />
        <Request view={view} />
        <div class="place-stage" data-lane={hasLane}>
          {columns.map((members, index) => (
            <div
              key={members[0]?.id}
              class="place-column"
              data-kind={members[0]?.kind}
              style={{ '--column': String(2 * index + 1) }}
            >
              {members.map((member) => (
                <Card key={member.id} view={view} member={member} isInFocus={member.id === focus} />
              ))}
            </div>
          ))}
          <Wires view={view} columns={columns} />
        </div>
        <IdleDatabases view={view} />
      </div>
    </div>
  );
}
