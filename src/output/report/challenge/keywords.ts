// Help on the keywords and values that a student can use in challenge code.

import { challengeWordings } from '../../wording/challenge-wordings.js';
import type { Formatter } from '../formatter.js';

/** What a process's code can use, besides SQL and the keywords that all code has. */
export interface CodeVocabulary {
  readonly fields: readonly string[];
  readonly commands: readonly CodeCommand[];
}

export type CodeCommand = 'commit offset' | 'send' | 'respond 201';

function listKeywords({ commands }: CodeVocabulary, { language }: Formatter): [word: string, meaning: string][] {
  const { editor } = challengeWordings[language];
  return [
    ...commands.map((command): [string, string] => [command, editor.commands[command]]),
    ...Object.entries(editor.words),
  ];
}

function valueLines(fields: readonly string[], format: Formatter): string[] {
  const { values, columns } = challengeWordings[format.language].editor;
  return format.item(fields.length > 0 ? values(fields.map((name) => `:${name}`).join(', ')) : columns, 0);
}

export function reminderLines(vocabulary: CodeVocabulary, format: Formatter): string[] {
  const words = listKeywords(vocabulary, format).map(([word]) => word);
  const { besidesSql } = challengeWordings[format.language].editor;
  return [...valueLines(vocabulary.fields, format), ...format.item(besidesSql(words.join(', ')), 0)];
}

export function meaningLines(vocabulary: CodeVocabulary, format: Formatter): string[] {
  const { columns, errors } = challengeWordings[format.language].editor;
  return [
    ...valueLines(vocabulary.fields, format),
    ...(vocabulary.fields.length > 0 ? format.prose(columns, 0) : []),
    ...listKeywords(vocabulary, format).flatMap(([word, meaning]) => format.item(`${word}: ${meaning}`, 2)),
    ...format.prose(errors, 0),
  ];
}
