/** Characters that control a terminal, change the text direction or are invisible. */
const unsafeCharacters = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Default_Ignorable_Code_Point}]/gu;

/** Matches a text that ends in an emoji. A joiner or variation selector after it is part of that emoji. */
const endsInEmoji = /(?:\p{Extended_Pictographic}|\p{Emoji_Modifier}|\ufe0f)$/u;

/** Replaces each unsafe character with a space, so that a caret under the text stays aligned. */
export function blankUnsafe(text: string): string {
  return text.replace(unsafeCharacters, ' ');
}

/** Escapes control, text-direction and invisible characters as `\u{...}`, so that the text is safe to print. */
export function escapeControlChars(text: string): string {
  return text.replace(unsafeCharacters, (character, offset: number) => {
    const isJoinerOrSelector = character === '\u200d' || character === '\ufe0f';
    if (isJoinerOrSelector && endsInEmoji.test(text.slice(Math.max(0, offset - 2), offset))) return character;
    return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
  });
}

/** Puts a user's value in quotes if it is empty or only spaces, and would leave a gap in a sentence. */
export function quoteBlank(value: string): string {
  return value.trim() === '' ? JSON.stringify(value) : value;
}

/** Like {@link quoteBlank}, for the values in a list such as `sku=tea, order_id=`. */
export function quoteBlankFields(fields: string): string {
  return fields.replace(/(?<=(?:^|, )[\w.]+=) *(?=, |$)/g, quoteBlank);
}

/** Quotes one argument for a POSIX shell on every platform. For a command that we print, use `quoteArgument`. */
export function quoteForPosix(name: string): string {
  const shown = escapeControlChars(name);
  return /^[\w./:@%+=,-]+$/.test(shown) ? shown : `'${shown.replaceAll("'", "'\\''")}'`;
}

/** Like {@link escapeControlChars}, but keeps line breaks. */
export function escapeMultiline(text: string): string {
  return text.split('\n').map(escapeControlChars).join('\n');
}

/**
 * Escapes text that the GitHub Actions runner would execute as a command: the form `::error::` at the start of a line,
 * and `##[error]` anywhere (https://github.com/actions/runner, `ActionCommand.cs`).
 */
export function escapeCiCommands(text: string): string {
  const colonCommandStart = /^([^\S\n]*):(?=:[a-z][\w-]*(?: [^\n]*?)?::)/gim;
  const bracketCommandStart = /##\[(?=[a-z][^\n\]]*\])/gi;
  return text.replace(colonCommandStart, '$1\\u{3a}').replace(bracketCommandStart, '##\\u{5b}');
}
