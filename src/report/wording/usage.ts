/** A pattern in commander's English text, and its replacement for `String.replace`. */
export type Translation = readonly [english: RegExp, replacement: string];

/** Usage errors and the texts that commander itself prints, in one language. */
export interface UsageWording {
  /** Commander has no translations, so we replace its English texts. A text without a match stays English. */
  readonly commander: Readonly<Record<'headings' | 'optionNotes' | 'errors', readonly Translation[]>>;

  /** These follow commander's sentence that the value of an option is invalid. */
  readonly duration: (max: string) => string;
  readonly wholeNumber: (min: number, max: number) => string;
  readonly regularExpression: (reason: string) => string;
  readonly faults: (kinds: string) => string;
  readonly budget: string;
  readonly reporter: (names: string) => string;
  readonly reportersShareStdout: (reporters: readonly string[], needsFile: string) => string;
  readonly reportersShareFile: string;
}
