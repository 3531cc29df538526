import { present } from '../base/assert.js';
import type { Interest } from '../invariants/check.js';
import type { EngineRefusal } from '../postgres/ports.js';
import type { KnownAnswer, Question } from './server-state.js';
import { nameIn, numberIn, sessionKey } from './session-key.js';
import type { Situation } from './situation.js';

/** What a move has come to for the actor that made it, once it had got certain answers. */
export interface Reaction {
  readonly id: number;
  readonly own: Situation['own'][number];
  /** What everyone can meet besides PostgreSQL; null where the move has left that alone. */
  readonly shared: Situation['shared'] | null;
  /** Whether actors that have found nothing to do look again. */
  readonly isNews: boolean;
  /** What each invariant remembers of it. */
  readonly interests: readonly Interest[];
}

/** Tells what is known of the answers of PostgreSQL. */
export interface Answers {
  answerIn(state: number, question: Question): KnownAnswer | EngineRefusal['reason'] | null;
}

/** How far a move is known: to its end, to a question without a known answer, or not at all. */
export type Followed =
  | { readonly kind: 'reaction'; readonly reaction: Reaction; readonly server: number }
  | { readonly kind: 'unasked'; readonly server: number; readonly question: Question }
  | { readonly kind: 'refused'; readonly reason: EngineRefusal['reason'] }
  | { readonly kind: 'unknown' };

/** A question by a session that is known by the place of its name among those of the actor. */
interface OwnQuestion {
  readonly asked: Omit<Question, 'session'>;
  readonly place: number;
  readonly number: number;
}

/** A move up to an answer: what is asked next, and how it goes on from there by what is heard. */
interface Course {
  question: OwnQuestion | null;
  /** The answers that have been looked up, by the state and the session. */
  readonly answers: Map<string, KnownAnswer>;
  readonly next: Map<string, Course>;
  reaction: Reaction | null;
}

/**
 * What moves have come to that concerned no other actor. What a program does next follows from what it knows and from the
 * answers that it gets, whatever the rest of the world is like. Actors that run the same program share what is known.
 */
export class KnownReactions {
  readonly #courses = new Map<string, Course>();
  #reactions = 0;

  constructor(readonly answers: Answers) {}

  /** Follows the move called `move` from a state of PostgreSQL, for an actor whose sessions have these names. */
  follow(move: string, sessions: readonly string[], start: number): Followed {
    let server = start;
    for (let course = this.#courses.get(move); course; ) {
      const { reaction, question, answers } = course;
      if (reaction) return { kind: 'reaction', reaction, server };
      if (!question) break;
      const name = present(sessions[question.place], 'session');
      const key = `${server} ${name}`;
      const answer = answers.get(key) ?? this.answers.answerIn(server, questionOf(question, name));
      if (answer === null) return { kind: 'unasked', server, question: questionOf(question, name) };
      if (typeof answer === 'string') return { kind: 'refused', reason: answer };
      answers.set(key, answer);
      if (answer.releases) break;
      server = answer.to;
      course = course.next.get(answer.heard);
    }
    return { kind: 'unknown' };
  }

  /** Takes note of a move in which `asked` was asked. Returns null where others have got answers, too. */
  learn(
    move: string,
    sessions: readonly string[],
    start: number,
    asked: readonly Question[],
    to: Omit<Reaction, 'id'> | null,
  ): Reaction | null {
    let server = start;
    let course = this.#courses.get(move) ?? newCourse();
    this.#courses.set(move, course);
    for (const question of asked) {
      const { session, ...rest } = question;
      const place = sessions.indexOf(nameIn(session));
      if (place < 0) return null;
      course.question ??= { asked: rest, place, number: numberIn(session) };
      const answer = this.answers.answerIn(server, question);
      if (answer === null || typeof answer === 'string' || answer.releases) return null;
      server = answer.to;
      const next = course.next.get(answer.heard) ?? newCourse();
      course.next.set(answer.heard, next);
      course = next;
    }
    if (to) course.reaction ??= { ...to, id: ++this.#reactions };
    return course.reaction;
  }
}

function newCourse(): Course {
  return { question: null, answers: new Map(), next: new Map(), reaction: null };
}

function questionOf({ asked, number }: OwnQuestion, name: string): Question {
  return { ...asked, session: sessionKey(asked.database, name, number) };
}
