// People edit the scenarios that `explore --save` writes. A checksum at the end tells whether they have.

import { platform } from '#platform';

/** Do not reword it: later releases recognise the files of earlier ones by it. */
const mark = '# Saved by "inbox-sim explore". --save may replace this file until you edit it.';

/** How releases 229c51d and 077754c, which wrote no mark, begin a saved scenario. */
const unmarkedStart =
  /^id: .*\ntitle:\n {2}en: "?How .* breaks.*\n {2}ru: .*\nteaches:\n {2}en: "?(?:Based on|This schedule violates) /;

export function withSavedMark(text: string): string {
  return `${text}${mark}\n# ${platform.sha256(text).slice(0, 12)}\n`;
}

export function isUneditedSave(text: string): boolean {
  const at = text.lastIndexOf(mark);
  return at < 0 ? unmarkedStart.test(text) : withSavedMark(text.slice(0, at)) === text;
}
