import { extname } from 'node:path';
import { UsageError } from '../../common/model/errors.ts';
import type { Separator } from '../../common/text/csv.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { courseMessages } from '../messages/course-messages.ts';

export type TableFormat = 'text' | 'csv' | 'json';

interface TableFlags {
  readonly format?: TableFormat | undefined;
  readonly separator?: Separator | undefined;
  readonly out?: string | undefined;
}

/** The file extensions that imply a format: spreadsheets, documents and data. */
const formatExtensions =
  /^(?:csv|json|tsv|xl[st][xmb]?|f?od[st]|numbers|gsheet|doc[xm]?|pages|rtf|pdf|html?|md|xml|ya?ml|zip)$/;

/**
 * The format of a class table: `--format`, or else the extension of `--out`.
 * @throws UsageError if the extension or `--separator` contradicts it.
 */
export function resolveTableFormat({ format: givenFormat, separator, out = '' }: TableFlags): TableFormat {
  const texts = courseMessages().results;
  const extension = extname(out).slice(1).toLowerCase();
  const impliedFormat = extension === 'csv' || extension === 'json' ? extension : null;
  const format = givenFormat ?? impliedFormat ?? 'text';
  if (impliedFormat && impliedFormat !== format)
    throw new UsageError(texts.otherFormat(escapeControlChars(out), format));
  if (!impliedFormat && formatExtensions.test(extension))
    throw new UsageError(texts.noSuchFormat(extension, quoteArgument(`${out.slice(0, -extension.length)}csv`)));
  if (separator && format !== 'csv') throw new UsageError(texts.separatorNeedsCsv);
  return format;
}
