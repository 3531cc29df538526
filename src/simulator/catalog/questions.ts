// How stored progress identifies a question. The browser page also imports this file, so it must not use `platform`.

import { fnv1a } from '../../common/base/fnv.ts';
import type { LocalText } from '../../common/model/text.ts';

/** A multiple-choice question as its author wrote it. `right` is the 1-based number of the correct answer. */
export interface AuthoredQuestion {
  readonly text: LocalText;
  readonly answers: readonly LocalText[];
  readonly right: number;
  readonly because: LocalText | null;
}

export interface CourseQuestion {
  /**
   * Identifies the question in stored progress and results files. It depends on the text of the question and its
   * answers, but not on which answer is correct.
   */
  readonly key: string;
  /** Matches a question asked during a run to this entry; see {@link questionSignature}. */
  readonly signature: string;
  readonly right: number;
  /** Present if the lesson's first branch does not ask the question. */
  readonly isInLaterBranch?: true;
}

export function questionSignature({ text, answers, right, because }: AuthoredQuestion): string {
  return hashJson([...normalizeTexts([text, ...answers]), right, because?.en, because?.ru]);
}

/**
 * Lists a lesson's distinct questions. A question shared by several branches counts once, but branches may also ask the
 * same question with different correct answers. `toKeyText` undoes the edits that must not change a key.
 */
export function courseQuestions(
  lesson: string,
  questions: readonly AuthoredQuestion[],
  toKeyText = (text: string) => text,
): CourseQuestion[] {
  const distinct = new Map(questions.map((question) => [questionSignature(question), question]));
  const timesAsked = new Map<string, number>();
  return [...distinct].map(([signature, { text, answers, right }]) => {
    const textHash = hashJson(normalizeTexts([text, ...answers]).map(toKeyText));
    const count = (timesAsked.get(textHash) ?? 0) + 1;
    timesAsked.set(textHash, count);
    return { key: `${lesson}/${textHash}${count > 1 ? `-${count}` : ''}`, signature, right };
  });
}

/** Collapses whitespace, so that rewrapping a text in the YAML does not change the question's key. */
function normalizeTexts(texts: readonly LocalText[]): string[] {
  return texts.flatMap(({ en, ru }) => [en, ru]).map((text) => text.trim().replace(/\s+/g, ' '));
}

/** Students' stored answers are keyed by this hash, so it must never change. */
export function hashJson(value: unknown): string {
  const hash = fnv1a(new TextEncoder().encode(JSON.stringify(value)));
  return (hash >>> 0).toString(16).padStart(8, '0');
}
