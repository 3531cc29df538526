import type { QuestionKind } from './question-kinds.ts';

const questions: Readonly<Record<QuestionKind, (actor: string, subject: string) => string>> = {
  'try-inbox': (actor, event) => `What does tryInbox tell ${actor} about ${event}?`,
  waits: (actor) => `What does ${actor} get?`,
  server: (_, operation) => `Will the server carry out the ${operation}?`,
  client: (actor, operation) => `What will ${actor} know about the ${operation}?`,
  outcome: (actor, event) => `Which outcome will ${actor} return for ${event}?`,
  fetched: (actor, level) => `How many records will ${actor} get with isolation.level=${level}?`,
  count: () => 'How many rows will the statement find or change?',
  rows: (_, table) => `How many rows does ${table} have after that?`,
  records: (_, topic) => `How many records does ${topic} hold after that?`,
  offset: (_, place) => `Which offset is committed after that (${place})?`,
};

const answerLabels: Readonly<Record<string, string>> = {
  'try-inbox true': 'true: new event',
  'try-inbox false': 'false: already seen',
  'waits at-once': 'an answer, at once',
  'waits waits': 'no answer yet: it waits for another session',
  'waits error': 'an error',
  'server done': 'yes',
  'server nothing': 'no',
  'client done': 'that it is done',
  'client refused': 'that it was refused',
  'client nothing': 'nothing',
  'offset none': 'none',
};

const explanations: Readonly<Record<string, string>> = {
  'try-inbox true': 'The event was not in the inbox. Its inbox row is now inserted, but not yet committed',
  'try-inbox false': 'The event was already in the inbox, so no row was returned',
  'waits at-once': 'No other session holds a lock that the statement needs',
  'waits waits': 'Another session holds the required lock, and its transaction is still open',
  'waits error': 'PostgreSQL rejects the statement; the step below shows the error',
  'server done': 'The request arrived; only the reply was lost',
  'server nothing': 'The request never arrived',
  'client done': 'The reply arrived',
  'client refused': 'The server replied with an error',
  'client nothing': 'No reply arrived, so the client cannot tell whether the server executed the request',
  'outcome applied': 'The server confirmed the commit',
  'outcome already-applied': 'An earlier delivery stored the event',
  'outcome unknown': 'The consumer got no reply that confirms whether anything was stored',
  'outcome rejected': 'No retry can make this record readable',
  count: 'A statement sees what was committed before it began, and the changes of its own transaction',
  fetched:
    'With read_committed a consumer stops at an open transaction and skips aborted records; with read_uncommitted it gets them all. Neither gets a transaction marker',
  rows: 'Only committed rows count',
  records: 'Each request that the broker accepts adds a record, even if the reply is lost',
  offset: 'The offset moves only when a consumer commits it, and points to the next record to read',
};

/** Messages for `run --predict`. */
export const prediction = {
  title: 'Quiz: what happens next?',
  branch: (number: number, total: number) =>
    `Branch ${number} of ${total}${number > 1 ? ': the scenario starts over' : ''}`,
  yourAnswer: 'Your answer',
  /** Introduces a question; `step` is written in the scenario language. */
  next: (step: string) => `Next step: ${step}`,
  questions,
  /** Answer labels, keyed by question kind and answer code. Numeric answers need no label. */
  answerLabels: answerLabels,
  right: 'Correct.',
  wrong: 'Wrong.',
  /** Shown after a wrong or missing answer. */
  correctAnswer: (answer: string) => `The answer is: ${answer}`,
  /** Explains the correct answer. Keyed by question kind and answer code, or by kind alone for numeric answers. */
  explanations: explanations,
  score: (correct: number, total: number) => `Correct answers: ${correct} of ${total}.`,
  /** For a line of redirected input that matches no answer. */
  invalidAnswer: (line: string, answers: string) => `"${line}" is not a valid answer; the choices are ${answers}`,
  nothingToAsk: 'This scenario has no steps to ask quiz questions about.',
};
