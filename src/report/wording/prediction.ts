import type { QuestionKind } from '../predict/question.js';

/** What `run --predict` says, in one language. */
export interface PredictionWording {
  readonly title: string;
  readonly branch: (number: number, of: number) => string;
  readonly yourAnswer: string;
  /** Stands before the step that is asked about, which is named in the words of the scenario language. */
  readonly next: (step: string) => string;
  readonly ask: Readonly<Record<QuestionKind, (actor: string, subject: string) => string>>;
  /** What an answer means, by the kind of question and its code; a number says it all by itself. */
  readonly option: Readonly<Record<string, string>>;
  readonly right: string;
  /** The answer was another one, or none was given. */
  readonly itIs: (answer: string) => string;
  /** Why an answer is the right one, by the kind of question and the answer; of numbers by the kind alone. */
  readonly because: Readonly<Record<string, string>>;
  readonly score: (right: number, all: number) => string;
  readonly nothingToAsk: string;
  /** A line of a file or a pipe that is none of the answers. */
  readonly noAnswer: (line: string, answers: string) => string;
}
