import { limits } from '../../common/base/limits.ts';
import type { Language } from '../../common/model/text.ts';
import { wrapHanging, wrapParagraph, wrapValue } from '../../common/text/layout.ts';
import { createPalette, type Palette } from '../../common/text/paint.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { TextOptions } from '../../simulator/report/formatter.ts';
import { verify as en, type VerifyWording } from '../messages/verify.en.ts';
import { verify as ru } from '../messages/verify.ru.ts';
import type { Service } from '../service-file/service.ts';
import { shortenLogLine } from './log-line.ts';

export { ellipsize } from './ellipsize.ts';

export const verifyWordings: Readonly<Record<Language, VerifyWording>> = { en, ru };

/** The command-line arguments that define the service. */
export interface Invocation {
  /** A service file or a command. */
  readonly target: string;
  /** The `--send` values, each as `topic=path`. */
  readonly send: readonly string[];
  /** The `--schema` values, in the same form. */
  readonly schema?: readonly string[];
  readonly setup: readonly string[];
}

/** The service and the options that a report describes. */
export interface ReportSubject {
  readonly service: Service;
  readonly invocation: Invocation;
  /** The ids and kinds of the schedules to replay. */
  readonly replay: readonly string[] | null;
  /** Set if only this subset of the schedules runs. */
  readonly part: 'quick' | 'failed' | null;
  readonly isVerbose: boolean;
  readonly shard: { readonly index: number; readonly count: number } | null;
  /** The total time limit, in milliseconds. */
  readonly budget: number;
  /** Whether warnings fail the run. */
  readonly isStrict: boolean;
  readonly hasRealKafka: boolean;
  /** Set if the service would be isolated by default, but the system does not allow that. */
  readonly whyNotIsolated?: string | undefined;
  /** Returns the shell command that verifies `invocation` with the user's servers and recovery timeout. */
  verifyCommand(invocation: Invocation, replay?: string): string;
  lessonCommand(lesson: string): string;
}

/** Limits the log, so that the heading and the advice stay on the screen. */
const maxLogRows = 16;
const maxLogLineLength = 300;

/** Formats text with the language, width and colors of one report. Its methods escape the text passed to them. */
export class ReportView {
  readonly subject: ReportSubject;
  readonly lang: Language;
  readonly words: VerifyWording;
  readonly paint: Palette;
  readonly columns: number;

  constructor(
    subject: ReportSubject,
    lang: Language,
    { columns, color }: Pick<TextOptions, 'columns' | 'color'> = { columns: 80, color: 0 },
  ) {
    this.subject = subject;
    this.lang = lang;
    this.words = verifyWordings[lang];
    this.paint = createPalette(color);
    this.columns = Math.max(limits.minimumColumns, columns);
  }

  get service(): Service {
    return this.subject.service;
  }

  prose(text: string, indent = 2): string[] {
    return wrapParagraph(text, indent, this.columns);
  }

  item(text: string, indent = 2): string[] {
    return wrapHanging(text, indent, this.columns);
  }

  /** Like {@link item}, but keeps the spaces of a value. */
  data(text: string, indent = 4): string[] {
    const hangingIndent = indent + 2;
    const rows = wrapValue(escapeControlChars(text), this.columns - hangingIndent);
    return rows.map((row, index) => (' '.repeat(index === 0 ? indent : hangingIndent) + row).trimEnd());
  }

  /** Formats code without wrapping, so that the user can copy it. */
  code(lines: readonly string[], indent = 4): string[] {
    return lines.map((line) => ' '.repeat(indent) + this.paint.code(escapeControlChars(line)));
  }

  log(lines: readonly string[]): string[] {
    if (lines.length === 0) return this.prose(this.words.noLog);
    const gutter = '    │ ';
    const wrappedLines = lines.map((line) =>
      wrapValue(
        escapeControlChars(shortenLogLine(line.replaceAll('\t', '  '), maxLogLineLength)),
        this.columns - gutter.length,
      ),
    );
    while (wrappedLines.length > 1 && wrappedLines.flat().length > maxLogRows) wrappedLines.shift();
    const rows = wrappedLines.flat();
    return [...this.prose(this.words.log), ...rows.map((row) => this.paint.quiet(`${gutter}${row}`.trimEnd()))];
  }

  /** Returns the first `max` items, followed by a count of the rest. A single extra item is shown instead of counted. */
  truncateList(items: readonly string[], max: number): string[] {
    return items.length <= max + 1 ? [...items] : [...items.slice(0, max), this.words.more(items.length - max)];
  }
}
