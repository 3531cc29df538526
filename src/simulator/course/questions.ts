// How progress names a question. The page uses this file too, so it needs no platform.

import type { LocalText } from '../../common/model/text.js';

/** A question with answers, as its author wrote it. `right` counts from 1. */
export interface WrittenQuestion {
  readonly text: LocalText;
  readonly answers: readonly LocalText[];
  readonly right: number;
  readonly because: LocalText | null;
}

export interface CourseQuestion {
  /**
   * Stored in progress and in files of results. It changes with the wording of the question and of its answers, and
   * does not depend on which answer is right.
   */
  readonly key: string;
  /** Finds the question of a run; see {@link signatureOf}. */
  readonly signature: string;
  readonly right: number;
}

export function signatureOf({ text, answers, right, because }: WrittenQuestion): string {
  return hashOf([...wordsOf([text, ...answers]), right, because?.en, because?.ru]);
}

/** A question that branches share counts once. Branches may also ask in the same words for different answers. */
export function courseQuestions(lesson: string, written: readonly WrittenQuestion[]): CourseQuestion[] {
  const distinct = new Map(written.map((question) => [signatureOf(question), question]));
  const timesAsked = new Map<string, number>();
  return [...distinct].map(([signature, { text, answers, right }]) => {
    const wording = hashOf(wordsOf([text, ...answers]));
    const count = (timesAsked.get(wording) ?? 0) + 1;
    timesAsked.set(wording, count);
    return { key: `${lesson}/${wording}${count > 1 ? `-${count}` : ''}`, signature, right };
  });
}

/** Wrapping a text differently in the YAML does not make a new question. */
function wordsOf(texts: readonly LocalText[]): string[] {
  return texts.flatMap(({ en, ru }) => [en, ru]).map((text) => text.trim().replace(/\s+/g, ' '));
}

/** FNV-1a. Students keep the results, so it must never change. */
function hashOf(value: unknown): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(JSON.stringify(value))) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
