import type { OptionValues } from '../option.ts';
import type { OptionConflict } from '../program.ts';

/** Options that have an effect only with certain values of another option. */
const requirements = [
  { option: 'gap-timeout', otherOption: 'strategy', values: ['id-cursor'] },
  { option: 'start-after-seq', otherOption: 'strategy', values: ['id-cursor'] },
  { option: 'start-after-time', otherOption: 'strategy', values: ['timestamp-cursor'] },
  { option: 'mark-after', otherOption: 'mark', values: ['after-ack'] },
  { option: 'mark-after', otherOption: 'publishes', values: ['with-tombstone', 'fan-out'] },
];

/** Limited because a relay that runs until idle executes every poll while it waits for a gap. */
const maxPollsPerGap = 1000;

export function findOptionConflict(
  programOptions: OptionValues,
  explicitOptions: readonly string[],
): OptionConflict | null {
  if (programOptions.strategy === 'cdc' && explicitOptions.includes('interval')) {
    return {
      option: 'interval',
      otherOption: 'strategy',
      why: {
        en: 'cdc streams from a slot and does not poll; remove "interval"',
        ru: 'cdc читает поток из слота и таблицу не опрашивает; уберите "interval"',
      },
    };
  }
  if (programOptions.strategy === 'claim' && programOptions.mark === 'before-send') {
    return {
      option: 'mark',
      otherOption: 'strategy',
      why: {
        en: 'claim keeps its transaction open until the record is sent, so it cannot commit the mark earlier; use after-ack or on-enqueue',
        ru: 'claim держит транзакцию до конца отправки, и раньше пометку не закоммитить; укажите after-ack или on-enqueue',
      },
    };
  }
  return findUnmetRequirement(programOptions, explicitOptions) ?? checkPollLimit(programOptions, explicitOptions);
}

function findUnmetRequirement(programOptions: OptionValues, explicitOptions: readonly string[]): OptionConflict | null {
  const unmetRequirement = requirements.find(
    ({ option, otherOption, values }) =>
      explicitOptions.includes(option) && !values.includes(programOptions[otherOption] ?? ''),
  );
  if (!unmetRequirement) return null;
  const { option, otherOption, values } = unmetRequirement;
  const settings = values.map((value) => `"${otherOption}: ${value}"`);
  return {
    option,
    otherOption,
    why: {
      en: `${option} needs ${settings.join(' or ')}`,
      ru: `${option} работает только с ${settings.join(' или ')}`,
    },
  };
}

function checkPollLimit(programOptions: OptionValues, explicitOptions: readonly string[]): OptionConflict | null {
  if (!explicitOptions.includes('gap-timeout')) return null;
  const maxGapTimeout = maxPollsPerGap * Number(programOptions.interval);
  if (Number(programOptions['gap-timeout']) <= maxGapTimeout) return null;
  return {
    option: 'gap-timeout',
    otherOption: 'interval',
    why: {
      en: `one gap would take more than ${maxPollsPerGap} polls; raise "interval"`,
      ru: `на один пропуск ушло бы больше ${maxPollsPerGap} опросов; увеличьте "interval"`,
    },
  };
}
