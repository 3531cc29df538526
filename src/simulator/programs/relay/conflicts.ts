import type { OptionValues } from '../option.js';
import type { OptionConflict } from '../program.js';

/** Options that have an effect only with certain values of another option. */
const requirements = [
  { knob: 'gap-timeout', other: 'strategy', values: ['id-cursor'] },
  { knob: 'start-after-seq', other: 'strategy', values: ['id-cursor'] },
  { knob: 'start-after-time', other: 'strategy', values: ['timestamp-cursor'] },
  { knob: 'mark-after', other: 'mark', values: ['after-ack'] },
  { knob: 'mark-after', other: 'publishes', values: ['with-tombstone', 'fan-out'] },
];

/** Limited because a relay that runs until idle executes every poll while it waits for a gap. */
const maxPollsPerGap = 1000;

export function conflict(programOptions: OptionValues, given: readonly string[]): OptionConflict | null {
  if (programOptions.strategy === 'cdc' && given.includes('interval')) {
    return {
      knob: 'interval',
      other: 'strategy',
      why: {
        en: 'cdc streams from a slot and does not poll; remove "interval"',
        ru: 'cdc читает поток из слота и таблицу не опрашивает; уберите "interval"',
      },
    };
  }
  if (programOptions.strategy === 'claim' && programOptions.mark === 'before-send') {
    return {
      knob: 'mark',
      other: 'strategy',
      why: {
        en: 'claim keeps its transaction open until the record is sent, so it cannot commit the mark earlier; use after-ack or on-enqueue',
        ru: 'claim держит транзакцию до конца отправки, и раньше пометку не закоммитить; укажите after-ack или on-enqueue',
      },
    };
  }
  return findUnmetRequirement(programOptions, given) ?? checkPollLimit(programOptions, given);
}

function findUnmetRequirement(programOptions: OptionValues, given: readonly string[]): OptionConflict | null {
  const unmet = requirements.find(
    ({ knob, other, values }) => given.includes(knob) && !values.includes(programOptions[other] ?? ''),
  );
  if (!unmet) return null;
  const { knob, other, values } = unmet;
  const settings = values.map((value) => `"${other}: ${value}"`);
  return {
    knob,
    other,
    why: { en: `${knob} needs ${settings.join(' or ')}`, ru: `${knob} работает только с ${settings.join(' или ')}` },
  };
}

function checkPollLimit(programOptions: OptionValues, given: readonly string[]): OptionConflict | null {
  if (
    !given.includes('gap-timeout') ||
    Number(programOptions['gap-timeout']) <= maxPollsPerGap * Number(programOptions.interval)
  )
    return null;
  return {
    knob: 'gap-timeout',
    other: 'interval',
    why: {
      en: `one gap would take more than ${maxPollsPerGap} polls; raise "interval"`,
      ru: `на один пропуск ушло бы больше ${maxPollsPerGap} опросов; увеличьте "interval"`,
    },
  };
}
