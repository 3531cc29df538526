import { limits } from '../../base/limits.js';
import type { Diagnostic, OddCharacter } from '../../model/diagnostic.js';

const blank = '[\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]';
const unseen = '[\\u00ad\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u2069\\ufeff]';
const colon = '[\\u02d0\\u2236\\ua789\\ufe13\\ufe55\\uff1a]';
const dash = '[\\u00b7\\u2010-\\u2015\\u2022\\u2043\\u2212\\u25aa\\u25cf\\ufe63\\uff0d]';
const candidates = new RegExp(`${blank}+|${unseen}+|${colon}|${dash}|^ *(?:\`\`\`|~~~).*`, 'gm');

/** Where YAML expects a sign of its own: at the beginning of a line, behind a dash, and around a colon, a comma or a bracket. */
const behindSign = /(?:^ *(?:- *)?|[:,{[] *)$/;
const beforeColon = /^[\w.-]*:(?:\s|$)/;
const behindKey = /(?:^ *(?:- *)?|[{,] *)[\w.-]+ ?$/;

/** How much of a line is looked at on either side. */
const nearbyChars = 200;

/**
 * Characters that pasted texts bring along, in the place of signs that YAML is made of. A text that is a scenario all the same
 * has them in what people read.
 */
export function oddCharacters(text: string): Diagnostic<'odd-character'>[] {
  const found: Diagnostic<'odd-character'>[] = [];
  for (const { index, 0: characters } of text.matchAll(candidates)) {
    const end = index + characters.length;
    const before = text.slice(Math.max(0, index - nearbyChars), index).replace(/^[\s\S]*\n/, '');
    const kind = kindOf(characters, before, text.slice(end, end + nearbyChars));
    if (kind === null) continue;
    found.push({
      code: 'odd-character',
      args: { kind, character: characters.trimStart().charAt(0) || characters.charAt(0) },
      span: { start: index, end },
    });
    if (found.length === limits.shownDiagnostics) break;
  }
  return found;
}

function kindOf(characters: string, before: string, after: string): OddCharacter | null {
  const is = (set: string) => new RegExp(`^${set}`).test(characters);
  if (/^ *[`~]/.test(characters)) return 'fence';
  if (is(colon)) return behindKey.test(before) ? 'colon' : null;
  if (is(dash)) return /^ *$/.test(before) && /^\s/.test(after) ? 'dash' : null;
  if (is(blank)) return behindSign.test(before) || beforeColon.test(after) ? 'blank' : null;
  // Behind a colon and a blank it belongs to a value.
  return beforeColon.test(after) || /(?:^ *(?:- *)?|[{,] *)[\w.-]*$|:$/.test(before) ? 'unseen' : null;
}
