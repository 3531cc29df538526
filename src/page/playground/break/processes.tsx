import type { InsertionPoint } from '../../../course/playground/choices.ts';
import type { EditContext } from './editing.ts';
import { gapAfter } from './selection.ts';

/** Groups the actions available between two operations by participant. A crashed participant can only restart. */
function byProcess({ actions }: InsertionPoint) {
  const processActions = actions.filter((action) => action.kind !== 'wait');
  return [...new Set(processActions.map(({ process }) => process))].map((process) => ({
    process,
    kinds: processActions.filter((action) => action.process === process).map(({ kind }) => kind),
  }));
}

export function Processes({ words, choices, picture, at, goTo, add }: EditContext) {
  const gap = gapAfter(at, choices);
  if (!gap) return null;
  const requests = new Map(choices.targets.map(({ moment, name }) => [moment, name]));
  const stepOf = (moment: number) => picture.moments[moment - 1]?.step ?? 0;
  const nameOf = ({ at: point, moment }: InsertionPoint) => {
    if (point === 'end') return words.atEnd(stepOf(moment - 1));
    const request = requests.get(moment);
    const step = stepOf(moment);
    return request ? `${words.before(request)} (${words.step(step)})` : words.beforeStep(step);
  };
  return (
    <details data-part="processes">
      <summary>{words.processes}</summary>
      <div class="playground-stack">
        <select
          class="playground-field"
          name="when"
          aria-label={words.when}
          value={gap.moment}
          onChange={(event) => goTo(Number(event.currentTarget.value) - 1)}
        >
          {choices.gaps.map((point) => (
            <option value={point.moment}>{nameOf(point)}</option>
          ))}
        </select>
        {byProcess(gap).map(({ process, kinds }) => (
          <div key={process} class="playground-row break-process">
            <span>{process}</span>
            <div class="playground-row">
              {kinds.map((kind) => (
                <button
                  key={kind}
                  type="button"
                  class="playground-button"
                  aria-label={`${words.actions[kind]} ${process}`}
                  onClick={() => add({ kind, at: gap.at, process })}
                >
                  {words.actions[kind]}
                </button>
              ))}
            </div>
          </div>
        ))}
        <button type="button" class="playground-button" onClick={() => add({ kind: 'wait', at: gap.at })}>
          {words.actions.wait}
        </button>
      </div>
    </details>
  );
}

/** Offers to restart a process whose next steps would be skipped. */
export function RestartPrompt({ words, choices, picture, at, add }: EditContext) {
  const gap = gapAfter(at, choices);
  if (!gap || gap.moment <= at) return null;
  const nextGap = choices.gaps[choices.gaps.indexOf(gap) + 1] ?? gap;
  const downAt = (point: InsertionPoint) =>
    byProcess(point).flatMap(({ process, kinds }) => (kinds.includes('crash') ? [] : process));
  const stayingDown = downAt(gap).filter((process) => downAt(nextGap).includes(process));
  const changes = picture.moments.slice(0, gap.moment - 1).flatMap((moment) => moment.changes);
  return (
    <>
      {stayingDown.map((process) => {
        const state = changes
          .filter((change) => change.kind === 'participant')
          .findLast(({ name }) => name === process)?.state;
        // A process that waits for its `start` step has no state yet.
        if (state !== 'crashed' && state !== 'stopped') return null;
        return (
          <p key={process} class="playground-row break-process" data-part="down">
            <span>{words.isDown[state](process)}</span>
            <button
              type="button"
              class="playground-button"
              onClick={() => add({ kind: 'restart', at: gap.at, process })}
            >
              {words.actions.restart}
            </button>
          </p>
        );
      })}
    </>
  );
}
