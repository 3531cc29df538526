// A menu on one line, which leaves the screen to the panel above it. The panel disappears with the menu.

import { createPrompt, isEnterKey, useKeypress, useState } from '@inquirer/core';
import { assertDefined } from '../../common/base/assert.ts';
import { packItems } from '../../common/text/layout.ts';
import { createPalette } from '../../common/text/paint.ts';
import { cliMessages } from '../messages/cli-messages.ts';
import { detectDisplay } from '../terminal.ts';
import { wrapPromptText, wrapSuffix } from './prompt-layout.ts';

export interface RowMenuConfig {
  readonly panel: readonly string[];
  readonly message: string;
  /** The row shows each `label`, and the line below it shows the selected `name`. */
  readonly choices: readonly { readonly label?: string; readonly name: string; readonly disabled?: string | false }[];
}

const hideCursor = '\u001b[?25l';
const directions: Readonly<Record<string, number>> = { up: -1, left: -1, down: 1, right: 1, tab: 1 };

/** The lines below the message. */
export const rowMenuLines = 2;

/** Resolves to the index of the choice. */
export const rowMenu = createPrompt<number, RowMenuConfig>(({ panel, message, choices }, done) => {
  const [index, setIndex] = useState(0);
  const [isDone, setIsDone] = useState(false);
  const { name, disabled } = assertDefined(choices[index], 'choice');
  useKeypress((key, readline) => {
    readline.clearLine(0);
    if (isEnterKey(key) && !disabled) {
      setIsDone(true);
      done(index);
    }
    const nextIndex = index + (directions[key.name] ?? 0);
    if (choices[nextIndex]) setIndex(nextIndex);
  });
  const { columns, color } = detectDisplay(process.stdout, process.env, false);
  const paint = createPalette(color);
  const question = paint.heading(wrapPromptText(message, columns));
  if (isDone) return `${paint.good('✔')} ${question} ${paint.code(wrapSuffix(message, name, columns))}`;
  const labels = choices.map(({ label = '' }, position) => (position === index ? `[${label}]` : label));
  const row = packItems(labels, ' ·', 2, columns).map((line) => line.replace(/\[.*\]/, (label) => paint.code(label)));
  const help = packItems(
    [`❯ ${name}${disabled ? ` (${disabled})` : ''}`, `← → ${cliMessages().prompts.keys}`],
    ' ·',
    0,
    columns,
  );
  return [...panel, `? ${question}`, ...row, ...help.map((line) => paint.quiet(line))].join('\n') + hideCursor;
});
