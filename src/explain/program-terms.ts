import type { Language } from '../common/model/text.ts';
import { wordings } from '../simulator/messages/wordings.ts';
import type { ProgramOption } from '../simulator/programs/option.ts';
import { programs } from '../simulator/programs/registry.ts';
import { plainTerm, type Term } from './term.ts';

/** The terms for programs and their options. */
export function programTerms(language: Language): readonly Term[] {
  const programOptions = new Map(
    programs.flatMap((program) => program.programOptions.map((option) => [option.name, option] as const)),
  );
  return [
    ...programs.map(({ name, summary, variants }) =>
      plainTerm(
        'program',
        name,
        [
          toSentence(summary[language]),
          ...variants.map(({ name: variant, correct, summary: text }) => {
            const bugNote = correct ? '' : ` (${wordings[language].deliberateBug})`;
            return `${variant}: ${text[language]}${bugNote}.`;
          }),
        ],
        [`processes.<name>.program: ${name}`],
      ),
    ),
    ...[...programOptions.values()].map((option) =>
      plainTerm('program-option', option.name, describeOption(option, language)),
    ),
  ];
}

function describeOption({ name, summary, range }: ProgramOption, language: Language): string[] {
  const programNames = programs
    .filter(({ programOptions }) => programOptions.some((option) => option.name === name))
    .map((program) => program.name);
  const words = range.kind === 'words' ? Object.entries(range.words) : [];
  return [
    `${programNames.join(', ')}: ${summary[language]}.`,
    ...words.map(([word, meaning]) => `${word}: ${meaning[language]}.`),
  ];
}

/** The terms for program variants and option values. */
export function programValueTerms(language: Language): readonly Term[] {
  return programs.flatMap((program) => [
    ...program.variants.map(({ name, correct, summary }) => {
      const text = `${program.name}: ${summary[language]}${correct ? '' : ` (${wordings[language].deliberateBug})`}.`;
      return plainTerm('variant', name, [text], [`processes.<name>.variant: ${name}`]);
    }),
    ...program.programOptions.flatMap(({ name, summary, range }) =>
      Object.entries(range.kind === 'words' ? range.words : {}).map(([word, meaning]) =>
        plainTerm(
          'value',
          word,
          [toSentence(`${summary[language]}: ${meaning[language]}`)],
          [`processes.<name>.${name}: ${word}`],
        ),
      ),
    ),
  ]);
}

export function toSentence(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}
