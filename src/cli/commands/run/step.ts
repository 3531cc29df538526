import { whyNotPlayed } from '../../../app/error-texts.js';
import { words } from '../../../app/words.js';
import { assert, present } from '../../../base/assert.js';
import { faultOf } from '../../../explore/free-run/move.js';
import { branchOf } from '../../../explore/free-run/setup.js';
import {
  insertBefore,
  type ManualRun,
  playByHand,
  scenarioToSave,
  stepsAsWritten,
  stepsUpTo,
  withFault,
  withoutNarration,
} from '../../../explore/stepping/by-hand.js';
import { type Stop, stopsOf } from '../../../explore/stepping/stops.js';
import { FAULT_KINDS, faultTexts } from '../../../model/fault.js';
import type { Language } from '../../../model/text.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { stepText } from '../../../report/step-text.js';
import { visible } from '../../../report/text/visible.js';
import { impossible } from '../../../scenario/grammar/fault.js';
import type { BranchSpec, Scenario, Step } from '../../../scenario/scenario.js';
import { type FreeWorld, guestName } from '../../../scenario/scenario-text.js';
import type { ScheduledStep } from '../../../scenario/schedule.js';
import { SavedScenarios } from '../../saved-scenarios.js';
import { writeStderr } from '../../stderr.js';
import type { Choice, Talk } from '../../terminal/talk.js';
import { armedFaults } from './step-notes.js';
import type { SteppingScreen } from './step-screen.js';

/** The branch that somebody wants to go through. @throws Dismissed */
export async function chosenBranch({ branches }: Scenario, lang: Language, asking: Talk): Promise<BranchSpec> {
  const [only, ...others] = branches;
  if (only && others.length === 0) return only;
  const choices = branches.map((branch) => ({
    value: branch,
    name: visible(branch.title?.[lang] ?? branch.name ?? ''),
  }));
  return asking.choose(words().stepping.whichBranch, choices);
}

/** Something that was changed by hand: at which moment, and how the steps had been before. */
interface Change {
  readonly at: number;
  readonly before: readonly ScheduledStep[];
}

/** What a menu puts before its question, and a little space behind it. */
const marginColumns = 4;

/** One of the things that somebody can do at a stop; false ends it. */
type Deed = () => Promise<boolean | undefined> | boolean | undefined;

/**
 * A branch that somebody goes through stop by stop. The whole of it has been played already: whoever goes on or back only
 * looks at another moment of the trace, and whoever changes something has it played anew.
 */
export class Stepping {
  readonly #saved: SavedScenarios;
  #steps: readonly ScheduledStep[];
  #changes: Change[] = [];
  #stops: readonly Stop[];
  /** The stop at hand; one behind the last when all is over. */
  #here = 0;

  private constructor(
    readonly world: FreeWorld,
    readonly server: DatabaseServer,
    readonly screen: SteppingScreen,
    readonly asking: Talk,
    private played: ManualRun,
    steps: readonly ScheduledStep[],
  ) {
    this.#saved = new SavedScenarios(screen.lang);
    this.#steps = steps;
    this.#stops = stopsOf(played.run.trace);
  }

  static async begin(
    world: FreeWorld,
    server: DatabaseServer,
    screen: SteppingScreen,
    asking: Talk,
  ): Promise<Stepping> {
    const steps = stepsAsWritten(branchOf(world));
    const played = await playByHand(world, steps, server);
    if ('problems' in played && played.refused) throw played.refused;
    assert('run' in played, 'a scenario cannot be read again');
    return new Stepping(world, server, screen, asking, played, steps);
  }

  get isChanged(): boolean {
    return this.#changes.length > 0;
  }

  /** Whether everything has been seen. */
  get isOver(): boolean {
    return this.#here >= this.#stops.length;
  }

  /** Goes on until whoever is asked has enough. @throws Dismissed */
  async go(): Promise<void> {
    for (;;) {
      const stop = this.#stops[this.#here];
      const { trace } = this.played.run;
      this.screen.show(trace, stop?.at ?? trace.length);
      if (!stop) await this.screen.end(this.played.run, this.isChanged);
      this.screen.summary();
      const deed = await this.asking.choose(this.#question(stop), this.#deeds(stop));
      if ((await deed()) === false) return;
    }
  }

  #question(stop: Stop | undefined): string {
    if (!stop) return words().stepping.isOver;
    const step = present(this.played.run.branch.steps[stop.step], 'step');
    return [this.#nextLine(stop, step), ...armedFaults(step, stop).map(visible)].join('\n  ');
  }

  #nextLine(stop: Stop, step: Step): string {
    const texts = words().stepping;
    if (stop.done.length > 0 && stop.next) return texts.next(stop.actor, stop.next.operation);
    const { events } = this.played.scenario;
    this.screen.question(step);
    const text = step.action === 'say' ? texts.remark : visible(stepText({ ...step, faults: [] }, events));
    // The question is to stay in one line.
    const most = this.screen.columns - texts.nextStep('').length - marginColumns;
    return texts.nextStep(text.length > most ? `${text.slice(0, most - 1)}…` : text);
  }

  #deeds(stop: Stop | undefined): Choice<Deed>[] {
    const { choices, noOperation, nobodyElse, runsUntilIdle, isBeginning, nothingChanged } = words().stepping;
    const others = this.world.scenario.processes.filter(({ name }) => this.#isFree(name, stop));
    const isWhole = stop && insertBefore(this.#steps, branchOf(this.world), stop, { crash: '' }) === null;
    const onward: Choice<Deed>[] = stop
      ? [
          { value: () => this.#to(this.#here + 1), name: choices.on },
          { value: () => this.#to(this.#stopAfter(stop)), name: choices.step },
          { value: () => this.#to(this.#stops.length), name: choices.end },
          { value: () => this.#fault(stop), name: choices.fault, disabled: stop.next ? false : noOperation },
          {
            value: () => this.#other(stop),
            name: choices.other,
            disabled: others.length === 0 ? nobodyElse : isWhole ? runsUntilIdle : false,
          },
        ]
      : [];
    return [
      ...onward,
      { value: () => this.#look(stop), name: choices.look },
      { value: () => this.#back(), name: choices.back, disabled: this.#here === 0 ? isBeginning : false },
      { value: () => this.#save(), name: choices.save, disabled: this.isChanged ? false : nothingChanged },
      { value: () => false, name: choices.quit },
    ];
  }

  /** Whoever is about to act can do nothing else first, unless it has to be started again for that. */
  #isFree(process: string, stop: Stop | undefined): boolean {
    return process !== stop?.actor || !this.screen.isAlive(process);
  }

  #to(stop: number): undefined {
    this.#here = stop;
  }

  /** The place of the first stop behind the step of `stop`. */
  #stopAfter({ step }: Stop): number {
    const next = this.#stops.findIndex((each, index) => index > this.#here && each.step !== step);
    return next < 0 ? this.#stops.length : next;
  }

  /** Nothing of what is looked at, or asked, changes what comes. */
  async #look(stop: Stop | undefined): Promise<undefined> {
    const { lookAt, views, runsUntilIdle } = words().stepping;
    const upTo = stepsUpTo(this.#steps, branchOf(this.world), stop);
    const disabled = upTo === null && runsUntilIdle;
    const view = await this.asking.choose(lookAt, [
      { value: 'state', name: views.state },
      { value: 'memory', name: views.memory, disabled },
      { value: 'sql', name: views.sql },
      { value: 'query', name: views.query, disabled },
    ] as const);
    if (view === 'state') this.screen.look(this.played.run.trace);
    else if (view === 'sql') this.screen.sql(this.played, stop);
    else if (view === 'memory') await this.#memory(upTo ?? []);
    else await this.#query(upTo ?? []);
  }

  async #memory(upTo: readonly ScheduledStep[]): Promise<void> {
    await playByHand(this.world, upTo, this.server, ({ processes }) => {
      this.screen.memory(
        [...processes.values()].map(({ name, volatileState: belongings }) => [name, belongings?.memory]),
      );
    });
  }

  async #query(upTo: readonly ScheduledStep[]): Promise<void> {
    const { whichDatabase, query } = words().stepping;
    const [only, ...others] = this.world.scenario.databases.map(({ name }) => ({ value: name, name }));
    if (!only) return;
    const guest = others.length === 0 ? only.value : await this.asking.choose(whichDatabase, [only, ...others]);
    const text = await this.asking.enter(query);
    const step = { yaml: JSON.stringify({ [guestName]: text }) };
    const asked = await playByHand({ ...this.world, guest }, [...upTo, step], this.server);
    if ('problems' in asked) writeStderr(`${whyNotPlayed(asked, this.screen.lang)}\n`);
    else this.screen.step(asked, upTo.length + 1);
  }

  async #fault(stop: Stop): Promise<undefined> {
    const { whichFault } = words().stepping;
    const { operation } = present(stop.next, 'next operation');
    const possible = FAULT_KINDS.filter((kind) => impossible(operation, faultOf(kind, operation)) === null);
    const kind = await this.asking.choose(
      whichFault(operation),
      this.#orNothing(
        possible.map((value) => ({ value, name: faultTexts[value].choice[this.screen.lang], short: value })),
      ),
    );
    if (kind !== null)
      await this.#change(stop, withFault(this.#steps, branchOf(this.world), stop, faultOf(kind, operation)));
  }

  async #other(stop: Stop): Promise<undefined> {
    const { whoFirst, deeds, isDead } = words().stepping;
    const choices = this.world.scenario.processes.flatMap(({ name }): Choice<ScheduledStep>[] => {
      if (!this.#isFree(name, stop)) return [];
      const disabled = !this.screen.isAlive(name) && isDead;
      return [
        { value: { run: name }, name: deeds.run(name), disabled },
        { value: { crash: name }, name: deeds.crash(name), disabled },
        { value: { restart: name }, name: deeds.restart(name) },
      ];
    });
    const possible = choices.filter(({ disabled }) => !disabled);
    const others = choices.filter(({ disabled }) => disabled);
    const other = await this.asking.choose(whoFirst, [...this.#orNothing(possible), ...others]);
    if (other)
      await this.#change(stop, present(insertBefore(this.#steps, branchOf(this.world), stop, other), 'divided turn'));
  }

  /** Has everything played with other steps; what has happened up to `stop` stays the same. */
  async #change(stop: Stop, steps: readonly ScheduledStep[]): Promise<void> {
    const silent = withoutNarration(steps, branchOf(this.world), stop.step);
    const played = await playByHand(this.world, silent, this.server);
    if ('problems' in played) {
      writeStderr(`${words().stepping.impossible}\n${whyNotPlayed(played, this.screen.lang)}\n`);
      return;
    }
    this.#changes.push({ at: stop.at, before: this.#steps });
    this.#play(silent, played);
    this.screen.enter(played.run.trace, stop.at);
    // Where a turn has been divided, what comes first stands before the rest of it.
    this.#here = Math.max(
      0,
      this.#stops.findIndex(({ at }) => at >= stop.at),
    );
  }

  #play(steps: readonly ScheduledStep[], played: ManualRun): void {
    this.#steps = steps;
    this.played = played;
    this.#stops = stopsOf(played.run.trace);
  }

  async #back(): Promise<undefined> {
    const { backTo, beginning } = words().stepping;
    const earlier = this.#stops.slice(0, this.#here).map((stop, index): Choice<Stop> => {
      const { step, actor, next } = stop;
      const name =
        index === 0 ? beginning : [step + 1, actor, next?.operation].filter((part) => part != null).join(' · ');
      return { value: stop, name };
    });
    const stop = await this.asking.choose(backTo, this.#orNothing(earlier.toReversed()));
    if (!stop) return;
    const undone = this.#changes.find(({ at }) => at >= stop.at);
    if (undone) {
      this.#changes = this.#changes.slice(0, this.#changes.indexOf(undone));
      const played = await playByHand(this.world, undone.before, this.server);
      assert('run' in played, 'what has been played cannot be played again');
      this.#play(undone.before, played);
    }
    this.#here = this.#stops.findIndex(({ at }) => at === stop.at);
    this.screen.goBack(this.played.run.trace, stop.at);
  }

  async #save(): Promise<undefined> {
    const { fileName } = words().stepping;
    const name = await this.asking.enter(fileName, `${this.world.scenario.id}-by-hand.yaml`);
    const made = await scenarioToSave(this.world, this.#steps, this.server);
    writeStderr(`${await this.#saved.save(name, made)}\n`);
  }

  #orNothing<T>(choices: readonly Choice<T>[]): Choice<T | null>[] {
    return [...choices, { value: null, name: words().stepping.nothing }];
  }
}
