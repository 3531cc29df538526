import { limits } from '../base/limits.ts';
import type { Diagnostic, OddCharacter, Span } from '../model/diagnostic.ts';

const blank = '[\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]';
const invisible = '[\\u00ad\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u2069\\ufeff]';
const colon = '[\\u02d0\\u2236\\ua789\\ufe13\\ufe55\\uff1a]';
const dash = '[\\u00b7\\u2010-\\u2015\\u2022\\u2043\\u2212\\u25aa\\u25cf\\ufe63\\uff0d]';
const quote = '[\\u00ab\\u00bb\\u2018-\\u201f]';
const candidates = new RegExp(`${blank}+|${invisible}+|${colon}|${dash}|^ *(?:\`\`\`|~~~).*`, 'gm');

/** Positions where YAML expects syntax: at the start of a line, after a dash, and around a colon, comma or bracket. */
const afterPunctuation = /(?:^ *(?:- *)?|[:,{[] *)$/;
const beforeColon = /^[\w.-]*:(?:\s|$)/;
const afterKey = /(?:^ *(?:- *)?|[{,] *)[\w.-]+ ?$/;
const insideKeyOrAfterColon = /(?:^ *(?:- *)?|[{,] *)[\w.-]*$|:$/;

/** How many characters of context to examine on each side. */
const contextChars = 200;

/**
 * Finds pasted characters in place of YAML syntax: Unicode spaces, colons and dashes, invisible characters and Markdown
 * fences. Call it only for an invalid scenario; in a valid one they are part of the prose.
 */
export function findOddCharacters(text: string): Diagnostic<'odd-character'>[] {
  const diagnostics: Diagnostic<'odd-character'>[] = [];
  for (const match of text.matchAll(candidates)) {
    const { index } = match;
    const [characters] = match;
    const end = index + characters.length;
    const before = text.slice(Math.max(0, index - contextChars), index).replace(/^[\s\S]*\n/, '');
    const kind = classifyCharacters(characters, before, text.slice(end, end + contextChars));
    if (kind === null) continue;
    diagnostics.push({
      code: 'odd-character',
      args: { kind, character: characters.trimStart().charAt(0) || characters.charAt(0) },
      span: { start: index, end },
    });
    if (diagnostics.length === limits.shownDiagnostics) break;
  }
  return diagnostics;
}

function classifyCharacters(characters: string, before: string, after: string): OddCharacter | null {
  const startsWithAny = (characterClass: string) => new RegExp(`^${characterClass}`).test(characters);
  if (/^ *[`~]/.test(characters)) return 'fence';
  if (startsWithAny(colon)) return afterKey.test(before) ? 'colon' : null;
  if (startsWithAny(dash)) return /^ *$/.test(before) && /^\s/.test(after) ? 'dash' : null;
  if (startsWithAny(blank)) return afterPunctuation.test(before) || beforeColon.test(after) ? 'blank' : null;
  // After a colon and a space, the character is part of a value.
  return beforeColon.test(after) || insideKeyOrAfterColon.test(before) ? 'unseen' : null;
}

const kindPatterns = Object.entries({ blank, unseen: invisible, colon, quote }).map(
  ([kind, pattern]) => [kind as OddCharacter, new RegExp(pattern)] as const,
);

/** Describes the character that the pattern's first matching group captures. `start` is the position of `text`. */
function findCaptured(pattern: RegExp, text: string, start: number): Diagnostic<'odd-character'> | null {
  const [index] = pattern.exec(text)?.indices?.slice(1).find(Boolean) ?? [];
  if (index === undefined) return null;
  const character = text.charAt(index);
  const [kind] = kindPatterns.find(([, kindPattern]) => kindPattern.test(character)) ?? [];
  const span = { start: start + index, end: start + index + 1 };
  return kind ? { code: 'odd-character', args: { kind, character }, span } : null;
}

const inRejectedValue = new RegExp(`^[|>+\\w.-]*(${blank}|${invisible})[\\w.-]*$|^(${quote}).*${quote}$`, 'd');

/** Finds the cause of an error about a name or a number that looks right, or that is in typographic quotes. */
export function findOddCharacterInValue(text: string, { start, end }: Span): Diagnostic<'odd-character'> | null {
  return findCaptured(inRejectedValue, text.slice(start, end), start);
}

const swallowedSyntax = new RegExp(
  `^[\\w.-]+(?::(${blank}|${invisible})|(${colon}))|^(${blank}|${invisible})\\s*[|>]|^(${quote})[^]*${quote}$`,
  'd',
);

/**
 * Finds the character because of which YAML has read a key, a `|` or quotes as a part of an unquoted text. Call it only
 * if the text is code, which never starts like that.
 */
export function findSwallowedSyntax(text: string, { start, end }: Span): Diagnostic<'odd-character'> | null {
  return findCaptured(swallowedSyntax, text.slice(start, end), start);
}
