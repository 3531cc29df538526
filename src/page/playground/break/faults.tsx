import type { Choices, FaultTarget } from '../../../app/playground/choices.js';
import { type FaultKind, isDelay } from '../../../common/model/fault.js';
import type { EditContext } from './editing.js';
import { findTarget } from './selection.js';

export function Faults({ playground, words, choices, picture, at, goTo, add }: EditContext) {
  const { screen } = playground.playback;
  const { moments } = picture;
  const target = findTarget(screen, choices, picture);
  if (!target) return <p class="playground-hint">{words.noRequests}</p>;
  const kinds = (Object.keys(words.faults) as FaultKind[]).filter((kind) => target.possible.includes(kind));
  const message = screen.kind === 'moment' && moments[at - 1]?.message;
  const isAfterLastStep = at >= (choices.gaps.at(-1)?.moment ?? 0);
  const isLastCheck = isAfterLastStep && message && !message.late && target.moment !== at;
  return (
    <div class="playground-stack">
      <label class="break-choice">
        {words.request}
        <select
          class="playground-field"
          name="request"
          value={target.moment}
          onChange={(event) => goTo(Number(event.currentTarget.value))}
        >
          {choices.targets.map(({ moment, name, fault }) => (
            <option key={moment} value={moment}>
              {`${name} (${words.step(moments[moment - 1]?.step ?? 0)}${fault ? `, ${words.hasFault}` : ''})`}
            </option>
          ))}
        </select>
      </label>
      <fieldset class="break-faults" aria-label={words.whatFails}>
        {[...kinds, null].map((fault) => (
          <button
            key={fault ?? 'none'}
            type="button"
            class="playground-button"
            data-fault={fault ?? 'none'}
            title={fault ?? undefined}
            aria-pressed={fault === target.fault}
            onClick={() =>
              fault === target.fault ? goTo(target.moment) : add({ kind: 'fault', at: target.at, fault })
            }
          >
            {fault ? words.faults[fault] : words.noFault}
          </button>
        ))}
      </fieldset>
      {isOwnDelay(target, choices) && <p class="playground-hint">{words.late}</p>}
      {isLastCheck && <p class="playground-hint">{words.lastCheck}</p>}
    </div>
  );
}

function isOwnDelay({ fault, moment }: FaultTarget, { changes }: Choices): boolean {
  return isDelay(fault) && changes.some((change) => change.moment === moment);
}
