import type { State } from '../model/state.ts';
import type { Service } from '../service-file/service.ts';

/** Thrown when the service needs these topics to exist before it starts. */
export class MissingTopics extends Error {
  readonly topics: Service['topics'];

  constructor(topics: Service['topics']) {
    super('missing topics');
    this.topics = topics;
  }
}

/**
 * Thrown when a topic is missing but its name is unknown, because the client searched the full topic list, as kafka-go
 * does.
 */
export class UnnamedTopic extends Error {
  readonly guesses: readonly string[];
  readonly log: readonly string[];

  constructor(guesses: readonly string[], log: readonly string[]) {
    super('unnamed topic');
    this.guesses = guesses;
    this.log = log;
  }
}

const maxGuesses = 60;
const maxRowsPerTable = 5;
const templatePattern = /\$\{[^}]*\}/g;
const wordPattern = /[\w.-]+/g;
const likelyTopicName = /^[a-z][\w.-]{1,100}$/i;

export const mentionsUnknownTopic = (log: readonly string[]): boolean =>
  log.some((line) => /unknown.?topic/i.test(line));

/** Returns the words in the service file, the new rows and the log that could be topic names. */
export function guessTopics(
  { env, processes, files }: Service,
  [start, end]: readonly State[],
  log: readonly string[],
): string[] {
  const settings = [env, ...processes.map((process) => process.env)].flatMap((env) => Object.values(env));
  const hasGrown = ({ name, rows }: State['tables'][number]) =>
    rows.length > (start?.tables.find((table) => table.name === name)?.rows.length ?? 0);
  const newRows = (end?.tables ?? []).filter(hasGrown).flatMap(({ rows }) => rows.slice(-maxRowsPerTable));
  const values = newRows.flat().filter((value) => value !== null && !/[\s{]/.test(value));
  const lines = [...log, ...files.flatMap(({ text }) => text.split('\n'))].filter((line) => /topic/i.test(line));
  const texts = [...settings, ...values, ...processes.map(({ run }) => run), ...lines];
  const words = texts.flatMap((text) => text?.replace(templatePattern, ' ').match(wordPattern) ?? []);
  const names = words.filter((word) => likelyTopicName.test(word));
  // Kafka rejects two topic names that differ only in `.` and `_`.
  const firstSpellings = new Map(names.toReversed().map((name) => [name.replaceAll('.', '_'), name]));
  return [...firstSpellings.values()].reverse().slice(0, maxGuesses);
}
