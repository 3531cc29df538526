import { Chalk, type ColorSupportLevel } from 'chalk';

/** How many colours the output has; 0 is none. */
export type ColourLevel = ColorSupportLevel;

type Colour = (text: string) => string;

/** Colours by meaning. Output must stay clear without them, so always print a sign or a word too. */
export interface Paint {
  readonly heading: Colour;
  readonly quiet: Colour;
  readonly code: Colour;
  readonly question: Colour;
  readonly prompt: Colour;
  readonly added: Colour;
  readonly changed: Colour;
  readonly removed: Colour;
  readonly good: Colour;
  readonly bad: Colour;
  readonly warning: Colour;
  /** The strongest highlight, for the line that contrasts the client's view with the server's state. */
  readonly alarm: Colour;
}

/** Level 0 disables colours. */
export function paintFor(level: ColorSupportLevel): Paint {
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
