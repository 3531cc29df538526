import { toOneLine } from '../../../common/model/text.ts';
import { escapeControlChars, escapeMultiline } from '../../../common/text/visible.ts';
import { toEntities } from '../../../common/text/xml.ts';

const syntaxCharacter = /[\\`*[\]|#~$]/u;
const underscoreAtWordEdge = /(?<![\p{L}\d])_|_(?![\p{L}\d])/u;
/** The start of a list item, or the underline of a heading. */
const blockMarker = /^[-+=]|(?<=^\d+)[.)](?= |$)/u;
/** The `:` of `://` and the `.` of `www.`, which would start a link. */
const autolinkMarker = /:(?=\/\/)|(?<=www)\./u;
const markdownSyntax = new RegExp(
  [syntaxCharacter, underscoreAtWordEdge, blockMarker, autolinkMarker].map(({ source }) => source).join('|'),
  'gu',
);

/**
 * Collapses text to one line and escapes Markdown, so that it is safe at the start of a paragraph or in a table cell.
 */
export function escapeInline(text: string): string {
  return toEntities(escapeControlChars(toOneLine(text)).replace(markdownSyntax, '\\$&'), /[&<>]/g);
}

/** Renders a fenced code block. The fence is longer than any run of backticks in the code. */
export function codeBlock(language: string, code: string): string {
  let fence = '```';
  for (const [backticks] of code.matchAll(/`+/g)) if (backticks.length >= fence.length) fence = `${backticks}\``;
  return `${fence}${language}\n${code.trim().split('\t').map(escapeMultiline).join('\t')}\n${fence}`;
}

/** Renders a table. The cells must already be escaped as Markdown. */
export function table(heading: readonly string[], rows: readonly (readonly string[])[]): string {
  return [heading, heading.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
