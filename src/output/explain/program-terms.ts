import type { Language } from '../../common/model/text.js';
import type { Knob } from '../../simulator/programs/knob.js';
import { programs } from '../../simulator/programs/registry.js';
import { wordings } from '../wording/wordings.js';
import { plainTerm, type Term } from './term.js';

/** The terms for programs and their options. */
export function programTerms(language: Language): readonly Term[] {
  const knobs = new Map(programs.flatMap((program) => program.knobs.map((knob) => [knob.name, knob] as const)));
  return [
    ...programs.map(({ name, summary, variants }) =>
      plainTerm(
        'program',
        name,
        [
          sentence(summary[language]),
          ...variants.map(({ name: variant, correct, summary: text }) => {
            const wrong = correct ? '' : ` (${wordings[language].wrongOnPurpose})`;
            return `${variant}: ${text[language]}${wrong}.`;
          }),
        ],
        [`processes.<name>.program: ${name}`],
      ),
    ),
    ...[...knobs.values()].map((knob) => plainTerm('knob', knob.name, knobTexts(knob, language))),
  ];
}

function knobTexts({ name, summary, range }: Knob, language: Language): string[] {
  const users = programs.filter(({ knobs }) => knobs.some((knob) => knob.name === name)).map((program) => program.name);
  const words = range.kind === 'words' ? Object.entries(range.words) : [];
  return [
    `${users.join(', ')}: ${summary[language]}.`,
    ...words.map(([word, meaning]) => `${word}: ${meaning[language]}.`),
  ];
}

/** The terms for program variants and option values. */
export function programValueTerms(language: Language): readonly Term[] {
  return programs.flatMap((program) => [
    ...program.variants.map(({ name, correct, summary }) => {
      const text = `${program.name}: ${summary[language]}${correct ? '' : ` (${wordings[language].wrongOnPurpose})`}.`;
      return plainTerm('variant', name, [text], [`processes.<name>.variant: ${name}`]);
    }),
    ...program.knobs.flatMap(({ name, summary, range }) =>
      Object.entries(range.kind === 'words' ? range.words : {}).map(([word, meaning]) =>
        plainTerm(
          'value',
          word,
          [sentence(`${summary[language]}: ${meaning[language]}`)],
          [`processes.<name>.${name}: ${word}`],
        ),
      ),
    ),
  ]);
}

function sentence(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}
