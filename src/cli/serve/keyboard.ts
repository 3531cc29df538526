import { emitKeypressEvents, type Key } from 'node:readline';
import { exitCodes } from '../../terminal/exit-codes.ts';
import type { Controls, NamedMember } from './controls.ts';
import { actionKeys, type Legend, membersPerPage, ruleForKey } from './legend.ts';
import type { Screen } from './screen.ts';

/** The same physical keys in both layouts, so that the shortcuts work in either. */
const russianKeys = 'фывапячсмиукгй';
const latinKeys = 'asdfgzxcvberuq';

/** Maps keypresses to actions, and shows the legend while attached. */
export class Keyboard {
  private readonly controls: Controls;
  private readonly screen: Screen;
  private readonly legend: Legend;
  private readonly commands: { stop(exitCode: number): void; suspend(): void };
  /** Null unless the user is choosing a member to expire. */
  #choices: readonly NamedMember[] | null = null;

  constructor(
    controls: Controls,
    screen: Screen,
    legend: Legend,
    commands: { stop(exitCode: number): void; suspend(): void },
  ) {
    this.controls = controls;
    this.screen = screen;
    this.legend = legend;
    this.commands = commands;
  }

  /** Takes over the terminal, and returns a function that restores it. */
  attach(): () => void {
    const { stdin, stdout } = process;
    const { controls, screen, legend } = this;
    const redraw = () => screen.write([]);
    const onKeypress = (text: string | undefined, key: Key) => {
      this.#press(text ?? '', key);
      redraw();
    };
    emitKeypressEvents(stdin);
    stdin.setRawMode(true).on('keypress', onKeypress).resume();
    stdout.on('resize', redraw);
    screen.setLegend((columns, rows) =>
      legend.rows(
        { armed: controls.faults.armedRules(), held: controls.faults.heldCount(), members: this.#choices },
        columns,
        rows,
      ),
    );
    return () => {
      stdout.off('resize', redraw);
      screen.setLegend(null);
      stdin.off('keypress', onKeypress).setRawMode(false).pause();
    };
  }

  #press(text: string, { ctrl, name }: Key): void {
    const { controls, commands } = this;
    const typed = text.toLowerCase();
    const key = latinKeys[[...russianKeys].indexOf(typed)] ?? typed;
    const rule = ruleForKey(key);
    // In raw mode the terminal sends no signals.
    if (ctrl && name === 'c') commands.stop(exitCodes.interrupted);
    else if (ctrl && name === 'z') commands.suspend();
    else if (key === actionKeys.quit || (ctrl && name === 'd')) commands.stop(exitCodes.success);
    else if (this.#choices) this.#choose(this.#choices, key);
    else if (rule) controls.arm(rule);
    else if (key === actionKeys.release) controls.release();
    else if (key === actionKeys.disarm) controls.disarm();
    else if (key === actionKeys.expire) {
      const members = controls.members();
      if (members.length > 1) this.#choices = members;
      else controls.expire(members);
    }
  }

  /** Any key that is not offered cancels the choice. */
  #choose(choices: readonly NamedMember[], key: string): void {
    const member = /^[1-9]$/.test(key) ? choices[Number(key) - 1] : undefined;
    const isNextPage = key === '0' && choices.length > membersPerPage;
    this.#choices = isNextPage ? choices.slice(membersPerPage) : null;
    if (member) this.controls.expire([member]);
  }
}
