import { type FaultKind, isDelay } from '../../../common/model/fault.ts';
import type { Choices, FaultTarget } from '../../../course/playground/choices.ts';
import type { EditContext } from './editing.ts';
import { findTarget } from './selection.ts';

export function Faults(editing: EditContext) {
  const { playground, words, choices, picture, goTo } = editing;
  const target = findTarget(playground.playback.screen, choices, picture);
  return (
    <div class="playground-stack" data-part="faults">
      {choices.targets.length > 0 && (
        <label class="break-choice">
          {words.request}
          <select
            class="playground-field"
            name="request"
            value={target?.moment ?? ''}
            onChange={(event) => goTo(Number(event.currentTarget.value))}
          >
            {!target && (
              <option value="" disabled>
                {words.chooseRequest}
              </option>
            )}
            {choices.targets.map(({ moment, name, fault }) => (
              <option key={moment} value={moment}>
                {`${name} (${words.step(picture.moments[moment - 1]?.step ?? 0)}${fault ? `, ${words.hasFault}` : ''})`}
              </option>
            ))}
          </select>
        </label>
      )}
      {target ? (
        <FaultButtons {...editing} target={target} />
      ) : (
        <p class="playground-hint">{explainNoTarget(editing)}</p>
      )}
    </div>
  );
}

function FaultButtons({ words, choices, goTo, add, target }: EditContext & { target: FaultTarget }) {
  const kinds = (Object.keys(words.faults) as FaultKind[]).filter((kind) => target.possible.includes(kind));
  return (
    <>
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
    </>
  );
}

/** Some steps send requests that take no fault: `stop`, `run: { until: idle }` and the final check. */
function explainNoTarget({ playground, words, choices, picture: { moments }, at }: EditContext): string {
  const { kind } = playground.playback.screen;
  const isWholeRun = kind === 'start' || kind === 'end';
  const shownMoment = kind === 'question' ? at + 1 : at;
  const shownMoments = isWholeRun ? moments : moments.filter(({ step }) => step === moments[shownMoment - 1]?.step);
  const reason = isWholeRun ? words.noFaultInRun : words.noFaultInStep;
  if (!shownMoments.some(({ message }) => message && !message.late)) return reason;
  const isAfterLastStep = !isWholeRun && shownMoment >= (choices.gaps.at(-1)?.moment ?? 0);
  return isAfterLastStep ? words.lastCheck : `${reason} ${words.runItYourself}`;
}

function isOwnDelay({ fault, moment }: FaultTarget, { changes }: Choices): boolean {
  return isDelay(fault) && changes.some((change) => change.moment === moment);
}
