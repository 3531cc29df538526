// Shortens a line of the service's output.

import { ellipsize } from './ellipsize.ts';

/** A string field of a JSON log line. The line may have been cut, so it is not parsed, and the last quote is optional. */
const stringField = /"((?:[^"\\]|\\.)*)"\s*:\s*"((?:[^"\\]|\\.)*)"?/g;
/** An object, with an optional process name before it. */
const jsonLineStart = /^(?:[^\s:]+: )?(?=\{\s*")/;
/** The escaped line break that starts a stack trace. */
const lineBreak = /(?<!\\)\\n.*/;
/** Letters with a space between them, unlike an id, a time, a host or the name of a class. */
const severalWords = /\p{L}\S*\s+\S*\p{L}/u;

/** A JSON line often starts with metadata. So if it is too long, only the fields with sentences are shown. */
export function shortenLogLine(line: string, length: number): string {
  const prefix = line.length > length ? jsonLineStart.exec(line)?.[0] : undefined;
  if (prefix === undefined) return ellipsize(line, length);
  const fields = [...line.matchAll(stringField)]
    .map(([, key = '', value = '']) => ({ key, text: value.replace(lineBreak, '…') }))
    .filter(({ text }) => severalWords.test(text));
  if (fields.length === 0) return ellipsize(line, length);
  const render = (maxTextLength: number) =>
    `${prefix}{…${fields.map(({ key, text }) => `"${key}":"${ellipsize(text, maxTextLength)}"`).join(',')}…}`;
  // The longest texts are cut first, so that none pushes another out.
  let maxTextLength = length;
  while (maxTextLength > length / 4 && render(maxTextLength).length > length) maxTextLength--;
  return ellipsize(render(maxTextLength), length);
}
