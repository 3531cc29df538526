import { words } from '../../../app/words.js';
import { type ManualRun, playByHand, scenarioToSave } from '../../../explore/stepping/by-hand.js';
import { FAULT_KINDS } from '../../../model/fault.js';
import { ACTOR_STEPS, WORLD_STEPS } from '../../../model/names.js';
import type { Language } from '../../../model/text.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import type { RunOptionsShown } from '../../../report/report.js';
import type { TextOptions } from '../../../report/story/look.js';
import { holdingsText, textOfStep } from '../../../report/story/render.js';
import { Story } from '../../../report/story/story.js';
import { paragraph } from '../../../report/text/layout.js';
import { visible } from '../../../report/text/visible.js';
import { type FreeWorld, guestName } from '../../../scenario/scenario-text.js';
import type { ScheduledStep } from '../../../scenario/schedule.js';
import { parseStep } from '../../../scenario/yaml/syntax.js';
import type { Output } from '../../output.js';
import { SavedScenarios } from '../../saved-scenarios.js';
import { stepNotes, unfiredFaults } from '../run/step-notes.js';
import { examplesOf, explainRefusal } from './typed-hints.js';
import { readStep } from './typed-step.js';

const commandSynonyms = new Map(
  Object.entries({
    help: ['?', 'h', '\\?', 'помощь', 'справка'],
    look: ['ls', 'show', 'state', 'status', 'tables', 'show tables', 'offsets', '\\d', '\\dt'],
    judge: ['check', 'verify'],
    undo: ['back', 'отмена'],
    quit: ['q', ':q', '\\q', 'выход'],
  }).flatMap(([command, others]) => others.map((other) => [other, command])),
);

/** The session of `play`. Each typed step is played after all the earlier ones. */
export class Sandbox {
  readonly #lines: string[] = [];
  /** The same as they were typed. */
  readonly #typed: string[] = [];
  readonly #saved: SavedScenarios;
  #played: ManualRun | null = null;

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
    return [
      ...Object.keys(words().sandbox.commands),
      ...WORLD_STEPS,
      ...ACTOR_STEPS,
      ...FAULT_KINDS,
      'fault',
      'until',
      guestName,
      ...names,
    ];
  }

  /** Does what a line says. Returns false where it says that this is enough. */
  async take(line: string): Promise<boolean> {
    const [, ...rest] = line.trim().split(/\s+/);
    const command = line.trim().toLowerCase().replace(/;$/, '');
    const [word = ''] = (commandSynonyms.get(command) ?? command).split(/\s+/);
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
    const { commands, steps, guest, here } = words().sandbox;
    const { processes, actors, events, databases } = this.world.scenario;
    const examples = examplesOf(this.world.scenario);
    const typical = ['produce', 'run', 'fault', 'until', 'crash', 'restart', 'commit-offset', 'advance'] as const;
    const names = (kind: 'processes' | 'actors' | 'events' | 'databases', all: readonly { readonly name: string }[]) =>
      all.length === 0 ? [] : [here(kind, all.map(({ name }) => name).join(', '))];
    this.#put([
      ...Object.entries(commands).map(([word, meaning]) => `${word.padEnd(7)}${meaning}`),
      '',
      steps,
      ...typical.flatMap((key) => (examples[key] ? `  ${examples[key]}` : [])),
      ...this.#wrapped([guest(this.world.guest, this.world.guestGroup), here('faults', FAULT_KINDS.join(', '))], 0),
      ...names('processes', processes),
      ...names('actors', actors),
      ...names('events', events),
      ...names('databases', databases),
    ]);
  }

  async #step(line: string): Promise<void> {
    // An offset without a partition needs the current state.
    if (/offset|seek/i.test(line)) await this.#current();
    const { yaml, verb } = readStep(line, this.world.scenario, (consumer) => this.#defaultPartition(consumer));
    const { diagnostics } = parseStep(yaml);
    const played =
      diagnostics.length > 0 ? { problems: diagnostics, refused: null } : await this.#play([...this.#lines, yaml]);
    const isStopped = 'run' in played && played.run.trace.some(({ kind }) => kind === 'run-stopped');
    if ('problems' in played) {
      this.#put(this.#wrapped(explainRefusal(line, verb, played, this.world.scenario, this.lang), 0));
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
    this.#put(this.#wrapped(stepNotes(played, number, this.lang), 3));
  }

  /** The consumer's only partition with records or a committed offset. */
  #defaultPartition(consumer: string): number | null {
    const { processes, actors } = this.world.scenario;
    const reader = [...processes, ...actors].find(({ name }) => name === consumer)?.reader;
    const state = this.#played?.run.world;
    const group = state?.groups.get(reader?.group ?? this.world.guestGroup ?? '');
    if (!state || !group) return null;
    const [only, ...others] = (state.partitions.get(group.topic) ?? [])
      .filter(({ partition }) => reader?.partitions?.includes(partition) ?? true)
      .filter(({ partition, end }) => end > 0 || state.committed(group.name, group.topic, partition) !== null);
    return only && others.length === 0 ? only.partition : null;
  }

  /** Defines the guest only as far as the steps use it: an idle consumer would show up in reports and saved files. */
  #worldFor(lines: readonly string[]): FreeWorld {
    const own = lines.filter((line) => line.includes(guestName));
    const consumes = own.some((line) => /[:{]\s*(?:fetch|commit-offset|seek)\b/.test(line));
    const { guest, guestGroup, ...world } = this.world;
    return own.length === 0 ? world : { ...world, guest, guestGroup: consumes ? guestGroup : undefined };
  }

  #play(lines: readonly string[]) {
    return playByHand(this.#worldFor(lines), stepsOf(lines), this.server);
  }

  async #undo(): Promise<void> {
    const { undone, nothingToUndo } = words().sandbox;
    this.#lines.pop();
    const line = this.#typed.pop();
    this.#played = null;
    this.#put([line === undefined ? nothingToUndo : undone(visible(line))]);
  }

  async #current(): Promise<ManualRun | null> {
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
    const text = new Story(played.scenario, this.options, this.textOptions).verdicts(played.run);
    this.output.put(text || `${words().sandbox.notJudged}\n`);
    this.#put(this.#wrapped(unfiredFaults(played.run.trace), 3));
  }

  async #save(name: string): Promise<void> {
    if (this.#lines.length === 0) {
      this.#put([words().sandbox.nothingToSave]);
      return;
    }
    const made = await scenarioToSave(this.#worldFor(this.#lines), stepsOf(this.#lines), this.server);
    this.#put([await this.#saved.save(name, made)]);
  }

  #wrapped(texts: readonly string[], indent: number): string[] {
    return texts.flatMap((text) => paragraph(text, indent, this.textOptions.columns));
  }

  #put(lines: readonly string[]): void {
    if (lines.length > 0) this.output.put(`${lines.join('\n')}\n`);
  }
}

function stepsOf(lines: readonly string[]): ScheduledStep[] {
  return lines.map((yaml) => ({ yaml }));
}
