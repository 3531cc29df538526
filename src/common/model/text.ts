export const LANGUAGES = ['en', 'ru'] as const;
export type Language = (typeof LANGUAGES)[number];

/** A text for users in both languages. A plain string in a scenario is used for both. */
export type LocalText = Readonly<Record<Language, string>>;

/** The multiple-choice answers to a scenario's `ask` question. */
export interface Quiz {
  readonly answers: readonly LocalText[];
  /** The 1-based number of the correct answer. */
  readonly right: number;
  readonly because: LocalText;
}

/** Joins the lines of an author's text, so that it can be part of a sentence. */
export function toOneLine(text: string): string {
  return text.trim().replace(/\s*\n\s*/g, ' ');
}

/** Tells a Russian text from an English one, which is all that the product needs. */
export function detectLanguage(text: string): Language {
  return /\p{Script=Cyrillic}/u.test(text) ? 'ru' : 'en';
}
