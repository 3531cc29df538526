// Users may edit the files that we write for them, such as the scenarios of `explore --save`. A trailing checksum detects such edits.

import { platform } from '#platform';

/** Do not reword this: later releases use it to recognize files from earlier ones. */
const mark = '# Saved by "inbox-sim explore". --save may replace this file until you edit it.';

/** Matches the start of a scenario saved by releases 0.1.0 and 0.2.0, which wrote no mark. */
const unmarkedStart =
  /^id: .*\ntitle:\n {2}en: "?How .* breaks.*\n {2}ru: .*\nteaches:\n {2}en: "?(?:Based on|This schedule violates) /;

export function withSavedMark(text: string): string {
  return withChecksum(text, `${mark}\n# `);
}

export function isUneditedSave(text: string): boolean {
  return text.includes(mark) ? hasChecksum(text, `${mark}\n# `) : unmarkedStart.test(text);
}

export function withChecksum(text: string, label: string): string {
  return `${text}${label}${platform.sha256(text).slice(0, 12)}\n`;
}

/** Whether the text is still as `withChecksum` returned it. */
export function hasChecksum(text: string, label: string): boolean {
  return withChecksum(text.slice(0, text.lastIndexOf(label)), label) === text;
}
