import { limits } from '../../common/base/limits.ts';
import type { OddCharacter, YamlProblem } from '../../common/model/diagnostic.ts';
import { formatCodePoint } from '../../common/text/code-point.ts';

/** Message fragments for YAML syntax errors. */
export const yamlParts = {
  /** These replace the parser's messages, which do not say how to fix the problem. */
  yaml: {
    'key-does-not-fit': 'unexpected key; check the indentation, and quote any string that contains ": "',
    'key-over-lines': 'a key must be on one line; check the indentation and the colon after the key',
    'block-indentation':
      'indent this line: every line of a block needs more spaces than its key, and at least as many as the first line',
    'no-colon': 'missing colon after the key on this line; write "key: value"',
    'colon-in-text': '": " turns the text before it into a key; quote the whole string, or use a "|" block',
    'key-without-value':
      'a key needs a colon and a value; if this line continues the text above, check its indentation',
    'key-of-parts': 'a key must be a string, not a list or a mapping; remove the brackets or braces, or quote the key',
    'item-without-dash':
      'a list item must start with "- "; add the dash, or align this line with the keys of the item above',
    'same-key-twice': 'duplicate key; remove or rename one of the two',
    indentation: 'the indentation does not match the lines above; use the same number of spaces for the same level',
    tab: 'tabs are not allowed in indentation; use spaces',
    'unclosed-quote': 'unclosed quote; add the closing quote',
    'unclosed-bracket': 'unclosed bracket or brace before this point; close it, or look for a missing comma',
    'text-start': 'an unquoted string cannot start with this character; quote it',
    alias:
      'an alias ("*name") needs an anchor ("&name") earlier in the same file; quote a string that starts with "*" or "&"',
    'recursive-alias': 'this alias is inside the value that it refers to; move it out of that value',
    'alias-limit': `aliases add more than ${limits.aliasedCharacters} characters to this file; use fewer aliases or smaller values`,
    'merge-key': 'a merge key needs a mapping or a list of mappings, as in "<<: *name"; quote "<<" if it is a name',
    'merge-conflict':
      'unresolved merge conflict; keep one version, and delete the lines with <<<<<<<, ======= and >>>>>>>',
    nul: 'PostgreSQL does not allow the character U+0000 in a string; remove it',
    surrogate: 'incomplete surrogate pair; write the whole character',
    tag: 'tags are not supported; quote a string that starts with "!"',
    'several-documents': 'the file has several documents, separated by ---; put each scenario in its own file',
    'out-of-place': 'unexpected text; check the brackets, quotes and indentation before it',
  } satisfies Record<Exclude<YamlProblem, 'other'>, string>,
  /** Names a character that typically comes from pasted text, with its article and code point. */
  oddCharacter: (character: string) => {
    const names: Readonly<Record<string, string>> = {
      '\u00a0': 'a no-break space',
      '\u200b': 'a zero-width space',
      '\u00ad': 'a soft hyphen',
      '\ufeff': 'a byte order mark',
      '\uff1a': 'a full-width colon',
      '\u2013': 'an en dash',
      '\u2014': 'an em dash',
      '\u2022': 'a bullet',
    };
    const kind = /[\p{Pi}\p{Pf}\p{Ps}]/u.test(character) ? 'a typographic quote' : 'a look-alike character';
    return `${names[character] ?? kind} (${formatCodePoint(character)})`;
  },
  oddCharacterFix: {
    blank: 'type an ordinary space',
    unseen: 'delete this invisible character',
    colon: 'type an ordinary colon',
    dash: 'type "-"',
    quote: 'type a straight quote',
  } satisfies Record<Exclude<OddCharacter, 'fence'>, string>,
};
