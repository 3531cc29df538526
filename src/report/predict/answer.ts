import type { Language, Quiz } from '../../model/text.js';

/** The right answer as a sentence, and its reason. */
export function answerText({ answers, right, because }: Quiz, language: Language): string {
  return `${sentence(answers[right - 1]?.[language] ?? '')} ${sentence(because[language])}`;
}

export function sentence(text: string): string {
  return /[.!?…]$/.test(text.trim()) ? text.trim() : `${text.trim()}.`;
}
