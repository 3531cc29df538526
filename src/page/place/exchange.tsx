import { Arrows } from './arrows.js';
import { Steady, scrollable } from './parts.js';
import { clientFact, Slot, serverFact } from './slot.js';
import { titleOf, type View } from './view.js';

const gap = 64;
const port = 58;

function nameOf(view: View, id: string | null | undefined): string | undefined {
  const member = view.picture.cast.find((other) => other.id === id);
  return member && titleOf(view, member);
}

/** The two that talk, side by side. It replaces the wires where the cards do not fit in one row. */
export function Exchange({ view }: { view: View }) {
  const { picture, moment, scene, words } = view;
  const message = moment?.message;
  const volume = message?.differs ? 'loud' : 'now';
  const side = (name: string, label: string, factOf: typeof clientFact) => (
    <div class="place-card" data-active={factOf(view, moment) !== undefined}>
      <div class="place-name" title={name}>
        {name}
      </div>
      <Slot
        label={label}
        fact={factOf(view, moment)}
        facts={picture.moments.map((each) => factOf(view, each))}
        volume={volume}
      />
    </div>
  );
  return (
    <div class="place-exchange">
      {side(nameOf(view, clientFact(view, moment) && moment?.actor) ?? words.client, words.knows, clientFact)}
      <div class="place-gap" style={{ width: `${gap}px`, minHeight: `${2 * port}px` }}>
        {message && (
          <Arrows
            key={scene.at}
            view={view}
            message={message}
            gap={gap}
            route={[
              [0, port],
              [gap, port],
            ]}
          />
        )}
      </div>
      {side(nameOf(view, message?.to) ?? words.server, words.has, serverFact)}
    </div>
  );
}

/** The text of this moment's request, and the clock if time passes in the run. */
export function Request({ view }: { view: View }) {
  const { picture, moment, scene, room, words } = view;
  const message = moment?.message;
  const route = (from: string | null, to: string) => `${nameOf(view, from)} → ${nameOf(view, to)}: `;
  const texts = picture.moments.flatMap((each) =>
    each.message ? route(each.actor, each.message.to) + each.message.request : [],
  );
  return (
    <div class="place-request">
      <div {...scrollable(words.request.arrived)}>
        <Steady class="place-statement" texts={texts}>
          <span>{message ? route(moment.actor, message.to) : words.noRequest}</span>
          {message && <code>{message.request}</code>}
        </Steady>
      </div>
      {room.last.elapsed > 0 && (
        <div class="place-note place-clock" data-new={moment?.changes.some(({ kind }) => kind === 'clock')}>
          {words.clock}: {durationOf(scene.elapsed, words.units)}
        </div>
      )}
    </div>
  );
}

function durationOf(milliseconds: number, units: readonly string[]): string {
  const parts = [86_400_000, 3_600_000, 60_000, 1000, 1].flatMap((size, index, sizes) => {
    const count = Math.floor((milliseconds % (sizes[index - 1] ?? Infinity)) / size);
    return count > 0 ? `${count} ${units[index]}` : [];
  });
  return parts.join(' ') || `0 ${units[3]}`;
}
