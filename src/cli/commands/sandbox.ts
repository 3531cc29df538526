import { type PlayedByHand, playByHand, scenarioToSave } from '../../explore/by-hand.js';
import { ACTOR_STEPS, WORLD_STEPS } from '../../model/names.js';
import type { Language } from '../../model/text.js';
import type { DatabaseServer } from '../../postgres/ports.js';
import type { RunOptionsShown } from '../../report/report.js';
import { holdingsText, type TextOptions, TextReport, textOfStep } from '../../report/text/text.js';
import { visible } from '../../report/text/visible.js';
import { type FreeWorld, guestName } from '../../scenario/scenario-text.js';
import type { ScheduledStep } from '../../scenario/schedule.js';
import { parseStep } from '../../scenario/syntax.js';
import type { Output } from '../output.js';
import { SavedScenarios } from '../saved-scenarios.js';
import { words } from '../words.js';
import { whyNotPlayed } from './not-played.js';
import { byHand } from './step-screen.js';

/** What begins a statement. */
const statement =
  /^(?:select|insert|update|delete|with|values|table|merge|truncate|begin|commit|rollback|savepoint|release|lock|show|set|explain)(?![\w:-])/i;

/**
 * A line as a step of the scenario language. Its words are those of a step; where no colon follows the first of them, it is put
 * there: `run history`, `produce event-1`, `W1: SELECT 1`, `SELECT 1`.
 */
export function stepOf(line: string): string {
  if (statement.test(line)) return JSON.stringify({ [guestName]: line });
  const [, actor, rest = ''] = /^([\w.-]+):\s+(.+)$/s.exec(line) ?? [];
  if (actor !== undefined && statement.test(rest)) return JSON.stringify({ [actor]: rest });
  const [, first = '', object = ''] = /^([a-z-]+)(?:\s+([^:]+))?$/.exec(rest || line) ?? [];
  const inner = ACTOR_STEPS.some((name) => name === first) ? `{ ${first}: ${object || '{}'} }` : null;
  if (inner) return `${actor ?? 'publisher'}: ${inner}`;
  return actor === undefined && WORLD_STEPS.some((name) => name === first) ? `${first}: ${object}` : line;
}

/** A world in which somebody types one step after another. Each is played behind all those before it. */
export class Sandbox {
  readonly #lines: string[] = [];
  /** The same as they were typed. */
  readonly #typed: string[] = [];
  readonly #saved: SavedScenarios;
  #played: PlayedByHand | null = null;

  constructor(
    readonly world: FreeWorld,
    readonly server: DatabaseServer,
    readonly options: RunOptionsShown,
    readonly textOptions: TextOptions,
    readonly output: Output,
  ) {
    this.#saved = new SavedScenarios(options.lang);
  }

  get lang(): Language {
    return this.options.lang;
  }

  /** Everything that may stand in a line, for completion. */
  get vocabulary(): string[] {
    const { processes, actors, events } = this.world.scenario;
    const names = [...processes, ...actors, ...events].map(({ name }) => name);
    return [...Object.keys(words().sandbox.commands), ...WORLD_STEPS, ...ACTOR_STEPS, guestName, ...names];
  }

  /** Does what a line says. Returns false where it says that this is enough. */
  async take(line: string): Promise<boolean> {
    const [word = '', ...rest] = line.trim().split(/\s+/);
    if (word === '' || word.startsWith('#')) return true;
    if (['quit', 'exit'].includes(word)) return false;
    if (word === 'help') this.help();
    else if (word === 'undo') await this.#undo();
    else if (word === 'look') await this.#look();
    else if (word === 'judge') await this.#judge();
    else if (word === 'save') await this.#save(rest.join(' ') || `${this.world.scenario.id}-by-hand.yaml`);
    else await this.#step(line.trim());
    return true;
  }

  help(): void {
    const { commands, steps, examples, here } = words().sandbox;
    const { processes, actors, events, databases } = this.world.scenario;
    const [process, event] = [processes[0]?.name, events[0]?.name];
    const typical = [
      event && `produce ${event}`,
      process && `run ${process}`,
      process && `crash ${process}`,
      process && `restart ${process}`,
    ];
    const names = (kind: 'processes' | 'actors' | 'events' | 'databases', all: readonly { readonly name: string }[]) =>
      all.length === 0 ? [] : [here(kind, all.map(({ name }) => name).join(', '))];
    this.#put([
      ...Object.entries(commands).map(([word, meaning]) => `${word.padEnd(7)}${meaning}`),
      '',
      steps,
      ...[...typical, process && `{ run: ${process}, fault: { commit: lost-reply } }`, 'advance 5s'].flatMap((each) =>
        each ? [`  ${each}`] : [],
      ),
      examples,
      '',
      ...names('processes', processes),
      ...names('actors', actors),
      ...names('events', events),
      ...names('databases', databases),
    ]);
  }

  async #step(line: string): Promise<void> {
    const yaml = stepOf(line);
    const { diagnostics } = parseStep(yaml);
    const played =
      diagnostics.length > 0 ? { problems: diagnostics, refused: null } : await this.#play([...this.#lines, yaml]);
    const isStopped = 'run' in played && played.run.trace.some(({ kind }) => kind === 'run-stopped');
    if ('problems' in played) {
      this.#put([whyNotPlayed(played, this.lang)]);
      return;
    }
    const number = this.#lines.length + 1;
    // What PostgreSQL was given up for cannot be played before other steps.
    if (!isStopped) {
      this.#lines.push(yaml);
      this.#typed.push(line);
      this.#played = played;
    }
    const { scenario, run } = played;
    this.output.put(textOfStep({ scenario, runs: [run], options: this.options }, this.textOptions, number));
  }

  #play(lines: readonly string[]) {
    return playByHand(this.world, stepsOf(lines), this.server);
  }

  async #undo(): Promise<void> {
    const { undone, nothingToUndo } = words().sandbox;
    this.#lines.pop();
    const line = this.#typed.pop();
    this.#played = null;
    this.#put([line === undefined ? nothingToUndo : undone(visible(line))]);
  }

  async #current(): Promise<PlayedByHand | null> {
    if (this.#played) return this.#played;
    const played = await this.#play(this.#lines);
    this.#played = 'run' in played ? played : null;
    return this.#played;
  }

  async #look(): Promise<void> {
    const played = await this.#current();
    if (!played) return;
    // The end lets arrive what is on its way; what there is now is what the last step has left.
    const { trace } = played.run;
    const last = trace.findIndex((event) => event.kind === 'step-ended' && event.step === this.#lines.length);
    const past = trace.slice(0, this.#lines.length === 0 ? 1 : last + 1);
    this.output.put(holdingsText(past, this.lang, this.textOptions));
  }

  async #judge(): Promise<void> {
    const played = await this.#current();
    if (!played) return;
    const text = new TextReport(played.scenario, this.options, this.textOptions).end(byHand(played.run), false);
    this.output.put(text || `${words().sandbox.notJudged}\n`);
  }

  async #save(name: string): Promise<void> {
    if (this.#lines.length === 0) {
      this.#put([words().sandbox.nothingToSave]);
      return;
    }
    const made = await scenarioToSave(this.world, stepsOf(this.#lines), this.server);
    this.#put([await this.#saved.save(name, made)]);
  }

  #put(lines: readonly string[]): void {
    this.output.put(`${lines.join('\n')}\n`);
  }
}

function stepsOf(lines: readonly string[]): ScheduledStep[] {
  return lines.map((yaml) => ({ yaml }));
}
