import type { Language, Quiz } from '../../common/model/text.ts';

/** The correct answer and its explanation. */
export function answerText({ answers, right, because }: Quiz, language: Language): string {
  return `${toSentence(answers[right - 1]?.[language] ?? '')} ${toSentence(because[language])}`;
}

export function toSentence(text: string): string {
  return /[.!?…]$/.test(text.trim()) ? text.trim() : `${text.trim()}.`;
}
