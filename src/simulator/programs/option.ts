import { limits } from '../../common/base/limits.ts';
import { formatDuration } from '../../common/base/time.ts';
import type { LocalText } from '../../common/model/text.ts';

/** The values that an option accepts. */
type OptionRange =
  | { readonly kind: 'words'; readonly words: Readonly<Record<string, LocalText>> }
  | { readonly kind: 'whole'; readonly min: number; readonly max: number }
  | { readonly kind: 'code' }
  | { readonly kind: 'duration' }
  | { readonly kind: 'instant' };

/** A program option. A scenario sets it as a key in the process definition. */
export interface ProgramOption {
  readonly name: string;
  readonly summary: LocalText;
  /** The default value, in the format of {@link OptionValues}. Null if the option is off until a scenario sets it. */
  readonly defaultValue: string | null;
  readonly range: OptionRange;
}

/** Values by option name, as a scenario writes them, except that durations are in milliseconds. */
export type OptionValues = Readonly<Record<string, string>>;

/** Formats a value as a scenario would write it. */
export function formatOptionValue({ range }: ProgramOption, value: string): string {
  return range.kind === 'duration' ? formatDuration(Number(value)) : value;
}

/** Defines an enum option. The keys of `meanings` are the allowed values. The first is the default. */
export function enumOption(
  name: string,
  summary: LocalText,
  meanings: Readonly<Record<string, LocalText>>,
): ProgramOption {
  return { name, summary, defaultValue: Object.keys(meanings)[0] ?? '', range: { kind: 'words', words: meanings } };
}

export function rowCountOption(name: string, summary: LocalText, defaultValue: number): ProgramOption {
  return {
    name,
    summary,
    defaultValue: String(defaultValue),
    range: { kind: 'whole', min: 1, max: limits.recordsPerFetch },
  };
}

/** Defines a duration option. `defaultValue` is in milliseconds of virtual time. */
export function durationOption(name: string, summary: LocalText, defaultValue: number): ProgramOption {
  return { name, summary, defaultValue: String(defaultValue), range: { kind: 'duration' } };
}
