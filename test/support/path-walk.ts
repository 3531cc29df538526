// Follows the learning path from the menu, on a pseudo-terminal, and collects the text that scrolls away unread.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import type { Language } from '../../src/common/model/text.ts';
import { moveToEdit } from '../../src/course/challenge/moves.ts';
import { formatBreakSolution, solutionFileName } from '../../src/course/challenge/solution-format.ts';
import { nextLabel } from '../../src/course/commands/menu-choices.ts';
import { challengeWordings } from '../../src/course/messages/challenge-wordings.ts';
import { pathStops, stopEntries } from '../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../src/simulator/catalog/current-course.ts';
import { loadFile } from '../../src/simulator/load/load.ts';
import { readScenario } from '../../src/simulator/load/scenario-files.ts';
import { wordings } from '../../src/simulator/messages/wordings.ts';
import type { Challenge } from '../../src/simulator/scenario/challenge.ts';
import { Emulator } from './emulator.ts';
import { OnTerminal } from './pty.ts';

const menuEnd = /↑ ↓.*$/;
const pauseEnd = / · q \S+$/;
const editorEnd = /Ctrl-Z \S+$/;
const textPromptEnd = /Esc.*\)\n.*$/;
/** Each prompt turns bracketed paste on. */
const promptStart = '\u001b[?2004h';
/** These rows only repeat the student's choice. */
const echo = /^(?:[✔›] |\$ inbox-sim )/;

class Reader {
  readonly terminal: OnTerminal;
  readonly unread: string[] = [];
  screen = '';
  readonly #emulator: Emulator;

  constructor(terminal: OnTerminal) {
    this.terminal = terminal;
    this.#emulator = new Emulator(terminal);
  }

  get selected(): string {
    return this.screen.match(/^❯.*/gm)?.at(-1) ?? '';
  }

  read(): void {
    this.unread.push(...this.#emulator.markRead().filter((row) => !echo.test(row)));
    const { PATH_SCREENS } = process.env;
    if (PATH_SCREENS) appendFileSync(PATH_SCREENS, `${this.screen}\n${'='.repeat(80)}\n`);
  }

  /** Answers the prompt, and presses Enter at each pause before the next one. */
  async press(keys: string): Promise<void> {
    const { terminal } = this;
    const { length } = terminal.raw;
    this.read();
    terminal.press(keys);
    await this.#waitFor(() => {
      const output = terminal.raw.slice(length);
      if (pauseEnd.test(this.screen)) return output.includes(' · q ');
      return output.includes(promptStart) && [menuEnd, editorEnd, textPromptEnd].some((end) => end.test(this.screen));
    });
    if (pauseEnd.test(this.screen)) await this.press('\r');
  }

  /** The text since the last key counts as unread until the notice has appeared. */
  awaitNotice(notice: RegExp): Promise<void> {
    return this.#waitFor(() => notice.test(this.screen) && menuEnd.test(this.screen));
  }

  async pick(label: string): Promise<void> {
    const rows = this.screen.split('\n');
    const aboveCursor = rows.slice(
      rows.findLastIndex((row) => row.startsWith('? ')) + 1,
      rows.lastIndexOf(this.selected),
    );
    const arrow = aboveCursor.some((row) => row.includes(label)) ? '\u001b[A' : '\u001b[B';
    while (!this.selected.includes(label)) {
      const { screen } = this;
      this.terminal.press(arrow);
      await this.#waitFor(() => this.screen !== screen && menuEnd.test(this.screen));
    }
    await this.press('\r');
  }

  async #waitFor(isReady: () => boolean): Promise<void> {
    const check = async () => {
      const { length } = this.terminal.raw;
      this.screen = await this.#emulator.look();
      if (length < this.terminal.raw.length || !isReady()) throw new Error(`No prompt follows:\n${this.screen}`);
    };
    await vi.waitFor(check, { interval: 20, timeout: 300_000 });
  }
}

/** Takes the first `count` lessons and challenges. Enter must lead from each to the next. Returns the unread rows. */
export async function walkPath(cwd: string, lang: Language, count = Infinity): Promise<string[]> {
  const terminal = new OnTerminal(['--lang', lang], { cwd });
  onTestFinished(() => terminal.kill());
  const reader = new Reader(terminal);
  const entries = pathStops(bundledCourse()).flatMap(stopEntries);
  await reader.press('');
  for (const [index, { id }] of entries.slice(0, count).entries()) {
    await reader.press('\r');
    expect(terminal.raw.match(/(?<=\$ inbox-sim run )\S+/g)?.at(-1)).toBe(id);
    const { challenge } = loadFile(readScenario(id), lang).scenario;
    if (challenge) await playChallenge(reader, challenge, lang, join(cwd, solutionFileName(id)), id);
    else {
      const { prediction, runReport } = wordings[lang];
      while (reader.screen.includes(`? ${prediction.yourAnswer}`)) await reader.press('\r');
      expect(reader.screen).toContain(runReport.whatYouSaw);
    }
    expect(reader.selected.toLowerCase()).toBe(`❯ ${nextLabel(entries[index + 1] ?? 'recap', lang).toLowerCase()}`);
  }
  await reader.press(count < entries.length ? 'q' : '\r');
  reader.read();
  terminal.press('q');
  expect(await terminal.ended).toBe(0);
  return reader.unread;
}

/** Reads every hint, and wins with the author's solution. Starter code loses first. */
async function playChallenge(
  reader: Reader,
  challenge: Challenge,
  lang: Language,
  path: string,
  id: string,
): Promise<void> {
  const { menu, attack, solution, files } = challengeWordings[lang];
  if (challenge.kind === 'fix') {
    await reader.pick(attack.start);
    await reader.press('\r');
    expect(reader.screen).toMatch(editorEnd);
    await reader.press('\u001b');
  }
  for (const index of challenge.hints.keys()) await reader.pick(menu.hint(index + 1, challenge.hints.length));
  await reader.pick(menu.solution);
  await reader.pick(solution.yes);
  if (challenge.kind === 'schedule') {
    for (const name of challenge.solution) await reader.pick(`${name}:`);
  } else if (challenge.kind === 'break') {
    writeFileSync(path, formatBreakSolution(id, challenge.solution.map(moveToEdit)));
    await reader.pick(files.saveOrLoad);
    await reader.pick(files.load);
    await reader.press('\r');
  } else {
    if (id === 'save-boris') await loseWithCulprit(reader, lang);
    await reader.pick(menu.takeSolution);
    await reader.pick(attack.start);
  }
}

/** Moves COMMIT above the payment. The faulty line appears above the open menu, some time after the verdict. */
async function loseWithCulprit(reader: Reader, lang: Language): Promise<void> {
  const { menu, attack, editor } = challengeWordings[lang];
  await reader.pick(menu.takeSolution);
  await reader.pick(editor.change.code('billing'));
  const moveLineUp = '\u001b[1;3A';
  await reader.press(`${'\u001b[B'.repeat(5)}${moveLineUp.repeat(3)}\u001b`);
  await reader.pick(attack.start);
  await reader.awaitNotice(/▶ 3 {2}COMMIT\n\n\? /);
}
