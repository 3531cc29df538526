import type { Language, LocalText } from './text.ts';

/** Whole lines of a file, and the one line that replaces them. Loading the file with it has removed the error. */
export interface Correction {
  /** 1-based and inclusive. */
  readonly line: number;
  readonly lastLine: number;
  /** Includes the indentation. */
  readonly text: string;
  readonly isExample: boolean;
}

export const correctionLabel: LocalText = { en: 'Corrected line:', ru: 'Исправленная строка:' };
const exampleLabel: LocalText = { en: 'For example:', ru: 'Например:' };

/** Appends the corrected line to a message. */
export function withCorrection(message: string, { line, lastLine, text, isExample }: Correction, language: Language) {
  const range = { en: `, in place of lines ${line}-${lastLine}:`, ru: ` вместо строк ${line}-${lastLine}:` };
  const label = (isExample ? exampleLabel : correctionLabel)[language];
  const fullLabel = line === lastLine ? label : label.replace(':', range[language]);
  return `${message.replace(/(?<![.?…])$/, '.')} ${fullLabel} ${text.trim()}`;
}
