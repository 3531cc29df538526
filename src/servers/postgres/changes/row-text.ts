import { Bug } from '../../../common/base/assert.ts';
import type { SqlValue } from '../../../common/model/sql.ts';

/** The SQL for a row of the table `alias` as text. Without `.*`, a column of that name would be read instead. */
export function rowTextSql(alias: string): string {
  return `(${alias}.*)::text`;
}

/**
 * Reads PostgreSQL's text form of a row, `(a,"b ""c""",,"")`: an empty field is null, an empty string is `""`
 * (PostgreSQL documentation, "Composite Type Input and Output Syntax").
 */
export function parseRowText(text: string): SqlValue[] {
  const throwMalformed = () => {
    throw new Bug(`not a row: ${text}`);
  };
  if (!text.startsWith('(') || !text.endsWith(')')) throwMalformed();
  const values: SqlValue[] = [];
  let position = 1;
  while (position < text.length) {
    let value = '';
    let wasQuoted = false;
    let inQuotes = false;
    for (; ; position++) {
      const character = text.charAt(position);
      if (character === '') throwMalformed();
      if (inQuotes) {
        if (character === '"' && text.charAt(position + 1) !== '"') inQuotes = false;
        else if (character === '"' || character === '\\') {
          // A quote or a backslash escapes the next character.
          position++;
          value += text.charAt(position);
        } else value += character;
      } else if (character === '"') {
        inQuotes = true;
        wasQuoted = true;
      } else if (character === ',' || character === ')') break;
      else value += character;
    }
    values.push(value === '' && !wasQuoted ? null : value);
    if (text.charAt(position) === ')' && position < text.length - 1) throwMalformed();
    position++;
  }
  return values;
}
