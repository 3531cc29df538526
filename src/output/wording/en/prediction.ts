import type { QuestionKind } from '../question-kinds.js';

const ask: Readonly<Record<QuestionKind, (actor: string, subject: string) => string>> = {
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

const option: Readonly<Record<string, string>> = {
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

const because: Readonly<Record<string, string>> = {
  'try-inbox true': 'The inbox had no marker of this event, and now it has one, not yet committed',
  'try-inbox false': 'Its marker was in the inbox already, so no row came back',
  'waits at-once': 'No other session holds a lock that it needs',
  'waits waits': 'Another session holds a lock that it needs, and has not ended its transaction',
  'waits error': 'PostgreSQL refuses the statement; the step below has the error',
  'server done': 'The request arrived; only its answer was lost',
  'server nothing': 'The request never arrived',
  'client done': 'The answer has come',
  'client refused': 'The refusal has come',
  'client nothing': 'No answer has come, and silence is the same whether the server has done it or not',
  'outcome applied': 'The server has confirmed the commit',
  'outcome already-applied': 'An earlier delivery has stored the event',
  'outcome unknown': 'No reply tells the consumer whether anything is stored',
  'outcome rejected': 'No retry can make this record readable',
  count: 'A statement sees what was committed before it began, and its own transaction',
  fetched:
    'With read_committed a consumer stops at an open transaction and skips aborted records; with read_uncommitted it gets them all. Neither gets a transaction marker',
  rows: 'Only committed rows count',
  records: 'Each request that the broker accepts adds one, whether its answer comes or not',
  offset: 'The offset moves only when a consumer commits it, and names the next record to read',
};

/** Texts of `run --predict`. */
export const prediction = {
  title: 'Quiz: what happens next?',
  branch: (number: number, of: number) => `Branch ${number} of ${of}${number > 1 ? ': the story starts over' : ''}`,
  yourAnswer: 'Your answer',
  /** Introduces a question; `step` is written in the scenario language. */
  next: (step: string) => `Next step: ${step}`,
  ask,
  /** Answer labels, keyed by question kind and answer code. Numeric answers need no label. */
  option,
  right: 'Right.',
  wrong: 'Wrong.',
  /** Shown after a wrong or missing answer. */
  correctAnswer: (answer: string) => `The answer is: ${answer}`,
  /** Explains the correct answer. Keyed by question kind and answer code, or by kind alone for numeric answers. */
  because,
  score: (right: number, all: number) => `Right answers: ${right} of ${all}.`,
  /** For a line of redirected input that matches no answer. */
  invalidAnswer: (line: string, answers: string) => `"${line}" is none of the answers; they are ${answers}`,
  nothingToAsk: 'Nothing in this scenario can be predicted: it has no decisive step.',
};
