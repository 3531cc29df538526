import { Chalk, type ColorSupportLevel } from 'chalk';

/** The output's color support level; 0 means no color. */
export type ColorLevel = ColorSupportLevel;

type Color = (text: string) => string;

/** Semantic colors. Output must be clear without them, so always print a symbol or word too. */
export interface Palette {
  readonly heading: Color;
  readonly quiet: Color;
  readonly code: Color;
  readonly question: Color;
  readonly prompt: Color;
  readonly added: Color;
  readonly changed: Color;
  readonly removed: Color;
  readonly good: Color;
  readonly bad: Color;
  readonly warning: Color;
  /** The strongest highlight, for the line that contrasts the client's view with the server's state. */
  readonly alarm: Color;
}

/** Creates the color palette. Level 0 disables colors. */
export function createPalette(level: ColorSupportLevel): Palette {
  const chalk = new Chalk({ level });
  return {
    heading: (text) => chalk.bold(text),
    quiet: (text) => chalk.dim(text),
    code: (text) => chalk.cyan(text),
    question: (text) => chalk.magenta(text),
    prompt: (text) => chalk.inverse(text),
    added: (text) => chalk.green(text),
    changed: (text) => chalk.yellow(text),
    removed: (text) => chalk.red(text),
    good: (text) => chalk.green(text),
    bad: (text) => chalk.red(text),
    warning: (text) => chalk.yellow(text),
    alarm: (text) => chalk.bold.inverse.yellow(text),
  };
}

export function withoutColors(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: it matches the escape sequences of colors.
  return text.replace(/\u001b\[[\d;]*m/g, '');
}
