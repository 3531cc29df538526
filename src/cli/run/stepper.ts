import { assert, assertDefined } from '../../common/base/assert.ts';
import { faultTexts } from '../../common/model/fault-descriptions.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { explainStepFailure } from '../../explore/error-texts.ts';
import { selectedBranch } from '../../explore/free-run/setup.ts';
import { createChosenFault } from '../../explore/stepping/chosen-fault.ts';
import {
  guestStep,
  insertBefore,
  type ManualRun,
  originalSchedule,
  possibleFaults,
  runManually,
  scenarioToSave,
  stepsUpTo,
  withFault,
  withoutNarration,
} from '../../explore/stepping/manual-run.ts';
import { isStepOfDeadParticipant, withRestart } from '../../explore/stepping/restart.ts';
import { findStops, type Stop } from '../../explore/stepping/stops.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { listExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { withBranchCode } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { unlessDismissed } from '../../terminal/interactive/prompt-cancelled.ts';
import type { Choice, Prompter } from '../../terminal/interactive/prompter.ts';
import { rowMenuLines } from '../../terminal/interactive/row-menu.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { ScenarioSaver } from './scenario-saver.ts';
import { armedFaults } from './step-notes.ts';
import { describeNext } from './step-prompt.ts';
import type { StepScreen } from './step-screen.ts';

/** An undo record for a change by the user. */
interface UserChange {
  readonly traceIndex: number;
  readonly stepsBefore: readonly ScheduledStep[];
}

/** Room for the prompt's prefix and a right margin. */
const marginColumns = 4;
const defaultRows = 24;

/** Returns false to quit. */
type MenuAction = () => Promise<boolean | undefined> | boolean | undefined;

/** Also records the uncommitted rows after each statement, for the screen to show. */
function runWithSessions(base: BaseScenario, steps: readonly ScheduledStep[], server: DatabaseServer) {
  const recordsSessions = true;
  return runManually(base, steps, server, undefined, recordsSessions);
}

/**
 * The session of `run --step`. The whole branch runs in advance, so going forward or back only moves through its trace.
 * A change, such as a new fault, reruns the branch with the modified steps.
 */
export class Stepper {
  readonly base: BaseScenario;
  readonly server: DatabaseServer;
  readonly screen: StepScreen;
  readonly prompter: Prompter;
  private manualRun: ManualRun;
  readonly #saver: ScenarioSaver;
  #steps: readonly ScheduledStep[];
  #changes: UserChange[] = [];
  #stops: readonly Stop[];
  /** Equals `#stops.length` at the end of the run. */
  #stopIndex = 0;

  private constructor(
    base: BaseScenario,
    server: DatabaseServer,
    screen: StepScreen,
    prompter: Prompter,
    manualRun: ManualRun,
    steps: readonly ScheduledStep[],
  ) {
    this.base = base;
    this.server = server;
    this.screen = screen;
    this.prompter = prompter;
    this.manualRun = manualRun;
    this.#saver = new ScenarioSaver(screen.lang);
    this.#steps = steps;
    this.#stops = findStops(manualRun.run.trace);
  }

  static async begin(
    base: BaseScenario,
    server: DatabaseServer,
    screen: StepScreen,
    prompter: Prompter,
  ): Promise<Stepper> {
    const steps = originalSchedule(selectedBranch(base));
    const outcome = await runWithSessions(base, steps, server);
    if ('problems' in outcome && outcome.refused) throw outcome.refused;
    assert('run' in outcome, 'a valid scenario failed to reload');
    return new Stepper(base, server, screen, prompter, outcome, steps);
  }

  get isChanged(): boolean {
    return this.#changes.length > 0;
  }

  get isAtEnd(): boolean {
    return this.#stopIndex >= this.#stops.length;
  }

  /** Prompts at each stop until the user quits. @throws PromptCancelled */
  async run(): Promise<void> {
    for (;;) {
      const stop = this.#stops[this.#stopIndex];
      const { run } = this.manualRun;
      this.screen.showUpTo(run, stop?.at ?? run.trace.length);
      if (!stop) await this.screen.showVerdict(run, this.isChanged);
      const action = await this.#chooseAction(stop);
      // Esc or `q` in a submenu leads back here.
      if ((await unlessDismissed(Promise.resolve(action()))) === false) return;
    }
  }

  #chooseAction(stop: Stop | undefined): Promise<MenuAction> {
    const { screen, prompter } = this;
    if (!screen.hasPanel) screen.showSummary();
    const message = this.#promptText(stop);
    const choices = this.#menuChoices(stop);
    if (!prompter.chooseInRow) return prompter.choose(message, choices);
    const freeRows = (process.stdout.rows || defaultRows) - message.split('\n').length - rowMenuLines;
    return prompter.chooseInRow(message, choices, screen.takePanel(this.manualRun.run, stop, freeRows));
  }

  #promptText(stop: Stop | undefined): string {
    const { scenarioEnded, isDown, nextStep, actions } = simulatorMessages().stepping;
    if (!stop) return scenarioEnded;
    const deadName = this.#findDeadParticipant(stop);
    if (deadName !== null) return `${isDown(deadName)} ${nextStep(actions.restart(deadName))}`;
    const step = assertDefined(this.manualRun.run.branch.steps[stop.step], 'step');
    if (stop.sentOperations.length === 0) this.screen.showQuestion(step);
    const next = describeNext(this.manualRun, stop, step, !this.screen.hasPanel);
    // Keep the prompt on one line.
    const maxLength = this.screen.columns - marginColumns;
    const firstLine = next.length > maxLength ? `${next.slice(0, maxLength - 1)}…` : next;
    return [firstLine, ...armedFaults(step, stop).map(escapeControlChars)].join('\n  ');
  }

  /** The participant of the step at `stop`, if it has crashed. */
  #findDeadParticipant({ actor, step }: Stop): string | null {
    return isStepOfDeadParticipant(this.manualRun.run, step) ? actor : null;
  }

  /** The end of the run, or the first step of an actor that the user has crashed: its script needs a restart. */
  #findLastReachableStop(): number {
    const { run } = this.manualRun;
    const needsRestart = ({ step }: Stop, index: number) =>
      index >= this.#stopIndex &&
      isActorStep(assertDefined(run.branch.steps[step], 'step')) &&
      isStepOfDeadParticipant(run, step);
    const index = this.isChanged ? this.#stops.findIndex(needsRestart) : -1;
    return index < 0 ? this.#stops.length : index;
  }

  /** A restart for each actor with code that is down after the last step. */
  #finalRestartChoices(): Choice<MenuAction>[] {
    const { actions, labels } = simulatorMessages().stepping;
    const { trace, code } = this.manualRun.run;
    const step = this.#steps.length;
    const at = trace.findIndex((event) => event.kind === 'step-ended' && event.step === step) + 1;
    const isDown = (name: string) =>
      eventsOf(trace, 'process').findLast((event) => event.name === name)?.state === 'crashed';
    return [...(code?.listings ?? [])]
      .filter(([name, { source }]) => this.isChanged && source === 'actor' && isDown(name))
      .map(([name]) => ({
        value: () => this.#restart(name, { at, step }),
        name: actions.restart(name),
        label: labels.restart,
      }));
  }

  #menuChoices(stop: Stop | undefined): Choice<MenuAction>[] {
    const {
      choices,
      labels,
      actions,
      isDead,
      noOperation,
      noOtherProcess,
      runsUntilIdle,
      isBeginning,
      nothingChanged,
    } = simulatorMessages().stepping;
    const textsOf = (key: keyof typeof choices) => ({ name: choices[key], label: labels[key] });
    const otherProcesses = this.base.scenario.processes.filter(({ name }) => this.#canGoFirst(name, stop));
    const isUnsplittable = stop && stepsUpTo(this.#steps, selectedBranch(this.base), stop) === null;
    const whyUnsplittable = isUnsplittable ? runsUntilIdle : false;
    const deadName = stop ? this.#findDeadParticipant(stop) : null;
    const lastStopIndex = this.#findLastReachableStop();
    const forwardChoices: Choice<MenuAction>[] = stop
      ? [
          deadName === null
            ? { value: () => this.#moveTo(this.#stopIndex + 1), ...textsOf('on') }
            : { value: () => this.#restart(deadName, stop), name: actions.restart(deadName), label: labels.restart },
          {
            value: () => this.#moveTo(this.#stopAfter(stop)),
            ...textsOf('step'),
            disabled: deadName !== null && isDead,
          },
          {
            value: () => this.#moveTo(lastStopIndex),
            ...textsOf('end'),
            disabled: lastStopIndex === this.#stopIndex && isDead,
          },
          { value: () => this.#injectFault(stop), ...textsOf('fault'), disabled: stop.next ? false : noOperation },
          {
            value: () => this.#insertStep(stop),
            ...textsOf('other'),
            disabled: otherProcesses.length === 0 ? noOtherProcess : whyUnsplittable,
          },
        ]
      : this.#finalRestartChoices();
    return [
      ...forwardChoices,
      { value: () => this.#inspect(stop), ...textsOf('look') },
      { value: () => this.#goBack(), ...textsOf('back'), disabled: this.#stopIndex === 0 ? isBeginning : false },
      { value: () => this.#save(), ...textsOf('save'), disabled: this.isChanged ? false : nothingChanged },
      { value: () => false, ...textsOf('quit') },
    ];
  }

  /**
   * Whether the user can insert a step for this process. The process that is about to act is excluded, unless it is
   * down and can be restarted.
   */
  #canGoFirst(process: string, stop: Stop | undefined): boolean {
    return process !== stop?.actor || !this.screen.isAlive(process);
  }

  #moveTo(stopIndex: number): undefined {
    this.#stopIndex = stopIndex;
  }

  /** The index of the first stop after the given stop's step. */
  #stopAfter({ step }: Stop): number {
    const nextIndex = this.#stops.findIndex((stop, index) => index > this.#stopIndex && stop.step !== step);
    return nextIndex < 0 ? this.#stops.length : nextIndex;
  }

  /** Inspecting does not affect later steps: a query runs in a separate replay. */
  async #inspect(stop: Stop | undefined): Promise<undefined> {
    const { lookAt, views, runsUntilIdle } = simulatorMessages().stepping;
    const stepsSoFar = stepsUpTo(this.#steps, selectedBranch(this.base), stop);
    const disabled = stepsSoFar === null && runsUntilIdle;
    const view = await this.prompter.choose(lookAt, [
      { value: 'state', name: views.state },
      { value: 'memory', name: views.memory, disabled },
      { value: 'sql', name: views.sql },
      { value: 'query', name: views.query, disabled },
    ] as const);
    if (view === 'state') this.screen.showState(this.manualRun.run.trace);
    else if (view === 'sql') this.screen.showSql(this.manualRun, stop);
    else if (view === 'memory') await this.#showMemory(stepsSoFar ?? []);
    else await this.#runQuery(stepsSoFar ?? []);
  }

  async #showMemory(stepsSoFar: readonly ScheduledStep[]): Promise<void> {
    await runManually(this.base, stepsSoFar, this.server, ({ processes }) => {
      this.screen.showMemory([...processes.values()].map(({ name, volatileState }) => [name, volatileState?.memory]));
    });
  }

  async #runQuery(stepsSoFar: readonly ScheduledStep[]): Promise<void> {
    const { whichDatabase, query } = simulatorMessages().stepping;
    const [only, ...others] = this.base.scenario.databases.map(({ name }) => ({ value: name, name }));
    if (!only) return;
    const guest = others.length === 0 ? only.value : await this.prompter.choose(whichDatabase, [only, ...others]);
    const text = await this.prompter.editCode(query);
    const result = await runManually({ ...this.base, guest }, [...stepsSoFar, guestStep(text)], this.server);
    if ('problems' in result) writeStderr(`${explainStepFailure(result, this.screen.lang)}\n`);
    else this.screen.showStep(result, stepsSoFar.length + 1);
  }

  async #injectFault(stop: Stop): Promise<undefined> {
    const { whichFault } = simulatorMessages().stepping;
    const { operation } = assertDefined(stop.next, 'next operation');
    const faultKinds = possibleFaults(operation);
    const kind = await this.prompter.choose(
      whichFault(operation),
      this.#withCancel(
        faultKinds.map((value) => ({ value, name: faultTexts[value].choice[this.screen.lang], short: value })),
      ),
    );
    if (kind === null) return;
    const branch = selectedBranch(this.base);
    const step = assertDefined(this.manualRun.run.branch.steps[stop.step], 'step');
    const fault = createChosenFault(kind, operation, step, withBranchCode(this.base.scenario, branch));
    await this.#applyChange(stop, withFault(this.#steps, branch, stop, fault));
  }

  async #insertStep(stop: Stop): Promise<undefined> {
    const { whichAction, actions, isDead } = simulatorMessages().stepping;
    const choices = this.base.scenario.processes.flatMap(({ name }): Choice<ScheduledStep>[] => {
      if (!this.#canGoFirst(name, stop)) return [];
      const disabled = !this.screen.isAlive(name) && isDead;
      return [
        { value: { run: name }, name: actions.run(name), disabled },
        { value: { crash: name }, name: actions.crash(name), disabled },
        { value: { restart: name }, name: actions.restart(name) },
      ];
    });
    const enabledChoices = choices.filter(({ disabled }) => !disabled);
    const disabledChoices = choices.filter(({ disabled }) => disabled);
    const newStep = await this.prompter.choose(whichAction, [...this.#withCancel(enabledChoices), ...disabledChoices]);
    if (newStep)
      await this.#applyChange(
        stop,
        assertDefined(insertBefore(this.#steps, selectedBranch(this.base), stop, newStep), 'split step'),
      );
  }

  async #restart(name: string, place: Pick<Stop, 'at' | 'step'>): Promise<undefined> {
    const current = { steps: this.#steps, run: this.manualRun.run };
    const { steps, isCutShort } = await withRestart(this.base, current, name, place.step, this.server);
    if (!(await this.#applyChange(place, steps))) return;
    if (isCutShort) this.screen.showNotes([simulatorMessages().stepping.scriptEnds(name)]);
    this.#stopIndex++;
  }

  /** Replays the branch with `steps`, unless they are invalid. The trace up to `stop` stays the same. */
  async #applyChange(stop: Pick<Stop, 'at' | 'step'>, steps: readonly ScheduledStep[]): Promise<boolean> {
    const stepsWithoutNarration = withoutNarration(steps, selectedBranch(this.base), stop.step);
    const outcome = await runWithSessions(this.base, stepsWithoutNarration, this.server);
    if ('problems' in outcome) {
      writeStderr(`${simulatorMessages().stepping.impossible}\n${explainStepFailure(outcome, this.screen.lang)}\n`);
      return false;
    }
    this.#changes.push({ traceIndex: stop.at, stepsBefore: this.#steps });
    this.#setRun(stepsWithoutNarration, outcome);
    this.screen.seek(outcome.run, stop.at);
    // Splitting a step shifts the stops, so continue at the first stop at or after the change.
    const shiftedIndex = this.#stops.findIndex((newStop) => newStop.at >= stop.at);
    this.#stopIndex = Math.max(0, shiftedIndex);
    return true;
  }

  #setRun(steps: readonly ScheduledStep[], outcome: ManualRun): void {
    this.#steps = steps;
    this.manualRun = outcome;
    this.#stops = findStops(outcome.run.trace);
  }

  async #goBack(): Promise<undefined> {
    const { backTo, beginning } = simulatorMessages().stepping;
    const earlierStops = this.#stops.slice(0, this.#stopIndex).map((stop, index): Choice<Stop> => {
      const { step, actor, next } = stop;
      const name =
        index === 0 ? beginning : [step + 1, actor, next?.operation].filter((part) => part != null).join(' · ');
      return { value: stop, name };
    });
    const stop = await this.prompter.choose(backTo, this.#withCancel(earlierStops.toReversed()));
    if (!stop) return;
    const firstUndoneChange = this.#changes.find(({ traceIndex }) => traceIndex >= stop.at);
    if (firstUndoneChange) {
      this.#changes = this.#changes.slice(0, this.#changes.indexOf(firstUndoneChange));
      const outcome = await runWithSessions(this.base, firstUndoneChange.stepsBefore, this.server);
      assert('run' in outcome, 'previously executed steps failed to replay');
      this.#setRun(firstUndoneChange.stepsBefore, outcome);
    }
    this.#stopIndex = this.#stops.findIndex((candidate) => candidate.at === stop.at);
    this.screen.goBack(this.manualRun.run, stop.at);
  }

  async #save(): Promise<undefined> {
    const { fileName } = simulatorMessages().stepping;
    const name = await this.prompter.input(fileName, `${this.base.scenario.id}-by-hand.yaml`);
    const scenario = await scenarioToSave(this.base, this.#steps, this.server);
    writeStderr(`${await this.#saver.save(name, scenario)}\n`);
    if (scenario && listExternalHandlers(this.base.scenario).size > 0)
      writeStderr(`${simulatorMessages().programFlag.notInFile}\n`);
  }

  #withCancel<T>(choices: readonly Choice<T>[]): Choice<T | null>[] {
    return [...choices, { value: null, name: simulatorMessages().stepping.cancel }];
  }
}
