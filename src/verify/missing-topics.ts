import type { Service } from './service-file/service.js';
import type { State } from './state.js';

/** The service needs these topics, and its client does not create a topic at its first use. */
export class MissingTopics extends Error {
  constructor(readonly topics: readonly string[]) {
    super('missing topics');
  }
}

/** The client has looked for a topic in the list of all topics, as kafka-go does, so the broker has not seen its name. */
export class UnnamedTopic extends Error {
  constructor(
    readonly guesses: readonly string[],
    readonly log: readonly string[],
  ) {
    super('unnamed topic');
  }
}

const mostGuesses = 60;

export const tellsOfUnknownTopic = (log: readonly string[]): boolean =>
  log.some((line) => /unknown.?topic/i.test(line));

/** The words of the service file, of the new rows and of the log that could be the name of a topic. */
export function guessTopics(
  { env, processes, files }: Service,
  [start, end]: readonly State[],
  log: readonly string[],
): string[] {
  const settings = [env, ...processes.map((each) => each.env)].flatMap((each) => Object.values(each));
  const newRows = (end?.tables ?? []).flatMap(({ name, rows }) =>
    rows.length > (start?.tables.find((each) => each.name === name)?.rows.length ?? 0) ? rows.slice(-5) : [],
  );
  const values = newRows.flat().filter((value) => value !== null && !/[\s{]/.test(value));
  const lines = [...log, ...files.flatMap(({ text }) => text.split('\n'))].filter((line) => /topic/i.test(line));
  const texts = [...settings, ...values, ...processes.map(({ run }) => run), ...lines];
  const words = texts.flatMap((text) => text?.replace(/\$\{[^}]*\}/g, ' ').match(/[\w.-]+/g) ?? []);
  const names = words.filter((word) => /^[a-z][\w.-]{1,100}$/i.test(word));
  // Kafka refuses two names that differ only in `.` and `_`.
  return [...new Map(names.toReversed().map((name) => [name.replaceAll('.', '_'), name])).values()]
    .reverse()
    .slice(0, mostGuesses);
}
