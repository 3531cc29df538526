import { formatDuration } from '../../../../common/base/time.ts';
import { described, duration } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

const russianUnits: Readonly<Record<string, string>> = { ms: 'мс', s: 'с', min: 'мин', h: 'ч', d: 'сут' };

export const advance = defineWorldStep({
  grammar: described('Advances the simulated clock.', duration),
  link: ({ value }) => ({ milliseconds: value }),
  expectKeys: ['resumed'],
  formatScriptLine: ({ milliseconds }) => `advance ${formatDuration(milliseconds)}`,
  subject: ({ milliseconds }) => ({ milliseconds, text: formatDuration(milliseconds) }),
  heading: ({ text }) => ({
    en: `${text} later`,
    ru: `через ${text.replace(/[a-z]+/g, (unit) => ` ${russianUnits[unit] ?? unit} `).trim()}`,
  }),
});
