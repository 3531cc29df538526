import { limits } from '../../common/base/limits.ts';
import { type PartitionRef, type PhraseForm, partitionText, recordText } from '../../common/model/place-text.ts';
import type { Language } from '../../common/model/text.ts';
import { excerpt } from '../../common/text/excerpt.ts';
import { packItems, wrapHanging, wrapParagraph } from '../../common/text/layout.ts';
import { type ColorLevel, createPalette, type Palette } from '../../common/text/paint.ts';
import { type GridRow, renderTextTable } from '../../common/text/table.ts';
import { escapeControlChars, quoteBlank } from '../../common/text/visible.ts';
import type { RunReportWording } from '../messages/run-report.en.ts';
import { type Wording, wordings } from '../messages/wordings.ts';

/** Which tables the report shows after each step. */
export type TableChoice = 'all' | 'changed' | 'none';

export interface TextOptions {
  readonly columns: number;
  readonly color: ColorLevel;
  readonly tables: TableChoice;
  /** Shows the SQL that programs send. */
  readonly sql?: boolean | undefined;
  /** Shows the value of each record that is sent. */
  readonly payloads?: boolean | undefined;
  /** The 1-based branch to show in full. Defaults to the first, or to all with `tables: 'all'`. */
  readonly branch?: number | 'all' | undefined;
  /**
   * Whether the steps come from `--replay`. A suggested command would then run different steps unless it has the token.
   */
  readonly isReplay?: boolean;
  /** For a caller that shows the code itself. */
  readonly omitsListings?: boolean;
  /** For a caller that shows the data itself. A step that violates an invariant still shows its rows. */
  readonly omitsState?: boolean;
  /** Ends the report with an `explain` command for its new terms, as lessons do. */
  readonly offersTerms?: boolean;
  /** The lessons that the student has read; absent if this run is no part of a student's progress. */
  readonly doneLessons?: readonly string[] | undefined;
  /** For a caller that leads on by itself. */
  readonly omitsSuggestions?: boolean;
  /** Turns the arguments of a suggestion into a shell command. */
  readonly toCommand?: (args: string) => string;
}

/** Everything below a heading begins in this column. */
export const indent = 3;

const beforeClause = / (?=(?:SELECT|INSERT|FROM|WHERE|VALUES|SET|ON CONFLICT|ORDER BY|FOR|RETURNING) )/i;

/** Formats text with the width, colors and language of one report. */
export class Formatter {
  readonly language: Language;
  readonly options: TextOptions;
  readonly wording: Wording;
  /** Short for `wording.runReport`. */
  readonly words: RunReportWording;
  readonly paint: Palette;
  readonly columns: number;

  constructor(language: Language, options: TextOptions) {
    this.language = language;
    this.options = options;
    this.wording = wordings[language];
    this.words = this.wording.runReport;
    this.paint = createPalette(options.color);
    this.columns = Math.max(limits.minimumColumns, options.columns);
  }

  /** Wraps a paragraph without truncating it. */
  prose(text: string, depth = indent): string[] {
    return wrapParagraph(text.trim().replaceAll('\n', ' '), depth, this.columns);
  }

  /** Wraps a text with a hanging indent, and truncates it if it is very long. */
  item(text: string, depth = indent): string[] {
    return wrapHanging(this.truncate(text), depth, this.columns);
  }

  /** Wraps a statement, preferably between clauses. */
  sql(text: string, depth = indent): string[] {
    return packItems(this.truncate(text).split(beforeClause), '', depth, this.columns).map(this.paint.code);
  }

  /** Renders a data table. Omits the remaining columns once the cells reach `limits.tableChars`. */
  table(rows: readonly GridRow[]): string[] {
    const totalColumns = rows[0]?.cells.length ?? 0;
    let shownColumns = 0;
    let chars = 0;
    while (shownColumns < totalColumns && chars < limits.tableChars) {
      for (const { cells } of rows) chars += (cells[shownColumns]?.length ?? 0) + 1;
      shownColumns++;
    }
    if (shownColumns === totalColumns) return renderTextTable(rows, indent, this.columns);
    const truncatedRows = rows.map((row) => ({ ...row, cells: row.cells.slice(0, shownColumns) }));
    return [
      ...renderTextTable(truncatedRows, indent, this.columns),
      ...this.item(this.words.furtherColumns(totalColumns - shownColumns), indent + 2).map(this.paint.quiet),
    ];
  }

  partition(place: PartitionRef, form: PhraseForm = 'inside'): string {
    return partitionText(place, this.language, form);
  }

  /** Names a record by its event id, or by its partition and offset if it has none. */
  record(record: PartitionRef & { readonly offset: number; readonly event?: string | null }): string {
    return quoteBlank(record.event ?? recordText(record, this.language));
  }

  truncate(text: string): string {
    return excerpt(text, limits.report.passageChars, this.wording);
  }

  value(value: string | null): string {
    return value === null ? 'NULL' : escapeControlChars(excerpt(value, limits.report.valueChars, this.wording));
  }

  /** Like `value`, for a place outside a table, where an empty value would leave a gap. */
  inlineValue(value: string | null): string {
    return quoteBlank(this.value(value));
  }
}

/** Joins lines and puts an empty line before them. Returns '' for no lines. */
export function block(lines: readonly string[]): string {
  return lines.length === 0 ? '' : `\n${lines.join('\n')}\n`;
}
