// Help on the commands and values that a student can use in inline code.

import { describeCommands } from '../../../simulator/programs/inline/commands.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';

/** What a process's code can use, besides SQL and the commands that every help lists. */
export interface CodeVocabulary {
  readonly fields: readonly string[];
  /** The labels of the commands. */
  readonly commands: readonly string[];
}

function valueLines(fields: readonly string[], format: Formatter): string[] {
  const { values, columns } = challengeWordings[format.language].editor;
  return format.item(fields.length > 0 ? values(fields.map((name) => `:${name}`).join(', ')) : columns, 0);
}

export function reminderLines(vocabulary: CodeVocabulary, format: Formatter): string[] {
  const words = describeCommands(vocabulary.commands, format.language).map(([word]) => word);
  const { besidesSql } = challengeWordings[format.language].editor;
  return [...valueLines(vocabulary.fields, format), ...format.item(besidesSql(words.join(', ')), 0)];
}

export function meaningLines(vocabulary: CodeVocabulary, format: Formatter): string[] {
  const { columns, errors } = challengeWordings[format.language].editor;
  return [
    ...valueLines(vocabulary.fields, format),
    ...(vocabulary.fields.length > 0 ? format.prose(columns, 0) : []),
    ...describeCommands(vocabulary.commands, format.language).flatMap(([word, meaning]) =>
      format.item(`${word}: ${meaning}`, 2),
    ),
    ...format.prose(errors, 0),
  ];
}
