// Users may edit the scenarios that `explore --save` writes. A trailing checksum detects such edits.

import { platform } from '#platform';

/** Do not reword this: later releases use it to recognize files from earlier ones. */
const mark = '# Saved by "inbox-sim explore". --save may replace this file until you edit it.';

/** Matches the start of a scenario saved by releases 0.1.0 and 0.2.0, which wrote no mark. */
const unmarkedStart =
  /^id: .*\ntitle:\n {2}en: "?How .* breaks.*\n {2}ru: .*\nteaches:\n {2}en: "?(?:Based on|This schedule violates) /;

export function withSavedMark(text: string): string {
  return `${text}${mark}\n# ${platform.sha256(text).slice(0, 12)}\n`;
}

export function isUneditedSave(text: string): boolean {
  const markIndex = text.lastIndexOf(mark);
  return markIndex < 0 ? unmarkedStart.test(text) : withSavedMark(text.slice(0, markIndex)) === text;
}
