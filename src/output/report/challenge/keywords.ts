// Help on the keywords and values that a student can use in challenge code.

import type { CodeRole } from '../../../simulator/programs/written/code.js';
import { challengeWordings } from '../../wording/challenge-wordings.js';
import type { Formatter } from '../formatter.js';

function listKeywords(role: CodeRole, { language }: Formatter): [word: string, meaning: string][] {
  const lacking = role === 'handler' ? 'send' : 'commit offset';
  return Object.entries(challengeWordings[language].editor.words).filter(([word]) => word !== lacking);
}

function valueLines(fields: readonly string[], format: Formatter): string[] {
  const { values, columns } = challengeWordings[format.language].editor;
  return format.item(fields.length > 0 ? values(fields.map((name) => `:${name}`).join(', ')) : columns, 0);
}

export function reminderLines(role: CodeRole, fields: readonly string[], format: Formatter): string[] {
  const words = listKeywords(role, format).map(([word]) => word);
  const { besidesSql } = challengeWordings[format.language].editor;
  return [...valueLines(fields, format), ...format.item(besidesSql(words.join(', ')), 0)];
}

export function meaningLines(role: CodeRole, fields: readonly string[], format: Formatter): string[] {
  const { columns, errors } = challengeWordings[format.language].editor;
  return [
    ...valueLines(fields, format),
    ...(fields.length > 0 ? format.prose(columns, 0) : []),
    ...listKeywords(role, format).flatMap(([word, meaning]) => format.item(`${word}: ${meaning}`, 2)),
    ...format.prose(errors, 0),
  ];
}
