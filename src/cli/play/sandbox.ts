import { FAULT_KINDS } from '../../common/model/fault.ts';
import { ACTOR_STEPS, WORLD_STEPS } from '../../common/model/names.ts';
import type { Language } from '../../common/model/text.ts';
import { wrapParagraph } from '../../common/text/layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { parseStep } from '../../common/yaml/syntax.ts';
import { type ManualRun, runManually, scenarioToSave } from '../../explore/stepping/manual-run.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { findListings } from '../../simulator/engine/listings/find-listings.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { Formatter, type TextOptions } from '../../simulator/report/formatter.ts';
import { groupListings, listingLines } from '../../simulator/report/listing/code-lines.ts';
import type { ReportOptions } from '../../simulator/report/report.ts';
import { dataFlowLines } from '../../simulator/report/run-report/data-flow.ts';
import { renderStep, renderStores } from '../../simulator/report/run-report/render.ts';
import { RunReport } from '../../simulator/report/run-report/run-report.ts';
import { listExpandedTexts } from '../../simulator/scenario/generate/expanded-steps.ts';
import { type BaseScenario, guestName } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import type { Output } from '../../terminal/output.ts';
import { redeliveryHints } from '../run/redelivery.ts';
import { ScenarioSaver } from '../run/scenario-saver.ts';
import { stepNotes, unfiredFaults } from '../run/step-notes.ts';
import { newViolations } from './new-violations.ts';
import { buildExamples, explainRejectedLine } from './typed-hints.ts';
import { readStep } from './typed-step.ts';

/** The keys are the commands that the user types. `judge` checks the invariants. */
const commandSynonyms = new Map(
  Object.entries({
    help: ['?', 'h', '\\?', 'помощь', 'справка'],
    look: ['ls', 'show', 'state', 'status', 'tables', 'show tables', 'offsets', '\\d', '\\dt'],
    judge: ['check', 'verify'],
    undo: ['back', 'отмена'],
    quit: ['q', ':q', '\\q', 'выход'],
  }).flatMap(([command, synonyms]) => synonyms.map((synonym) => [synonym, command])),
);

/** The session of `play`. Each new step replays all earlier steps from the start. */
export class Sandbox {
  readonly base: BaseScenario;
  readonly server: DatabaseServer;
  readonly options: ReportOptions;
  readonly textOptions: TextOptions;
  readonly output: Output;
  readonly #yamlSteps: string[] = [];
  /** The lines that the user typed. One with `times` or a list has several steps. */
  readonly #typedLines: { readonly line: string; readonly firstStep: number }[] = [];
  readonly #saver: ScenarioSaver;
  #lastRun: ManualRun | null = null;

  constructor(
    base: BaseScenario,
    server: DatabaseServer,
    options: ReportOptions,
    textOptions: TextOptions,
    output: Output,
  ) {
    this.base = base;
    this.server = server;
    this.options = options;
    this.textOptions = textOptions;
    this.output = output;
    this.#saver = new ScenarioSaver(options.lang);
  }

  get lang(): Language {
    return this.options.lang;
  }

  /** The words for tab completion. */
  get vocabulary(): string[] {
    const { processes, actors, events } = this.base.scenario;
    const names = [...processes, ...actors, ...events].map(({ name }) => name);
    return [
      ...Object.keys(simulatorMessages().sandbox.commands),
      ...WORLD_STEPS,
      ...ACTOR_STEPS,
      ...FAULT_KINDS,
      'fault',
      'until',
      guestName,
      ...names,
    ];
  }

  /** Runs a command or a step. Returns false if the user quits. */
  async handleLine(line: string): Promise<boolean> {
    const [, ...rest] = line.trim().split(/\s+/);
    const command = line.trim().toLowerCase().replace(/;$/, '');
    const [word = ''] = (commandSynonyms.get(command) ?? command).split(/\s+/);
    if (word === '' || word.startsWith('#')) return true;
    if (['quit', 'exit'].includes(word)) return false;
    if (word === 'help') this.help();
    else if (word === 'undo') await this.#undo();
    else if (word === 'look') await this.#showState();
    else if (word === 'judge') await this.#checkInvariants();
    else if (word === 'save') await this.#save(rest.join(' ') || `${this.base.scenario.id}-by-hand.yaml`);
    else await this.#addStep(line.trim());
    return true;
  }

  /** Prints the setup, its code, and three things to try. */
  async welcome(): Promise<void> {
    const { scenario, variant } = this.base;
    const { welcome, tryFirst } = simulatorMessages().sandbox;
    const format = new Formatter(this.lang, this.textOptions);
    const world = (await this.#currentRun())?.run.world;
    const listings = findListings(scenario, scenario.branches[0], variant ?? undefined);
    const { produce, fault, restart, fetch, advance } = buildExamples(scenario);
    const absent = scenario.processes.find(({ isAbsent }) => isAbsent);
    const steps = [absent && `start ${absent.name}`, produce, fault, restart, fetch, advance]
      .filter((step) => step !== undefined)
      .slice(0, 2);
    this.#print([
      ...(world ? dataFlowLines(scenario, scenario.branches.slice(0, 1), world, format) : []),
      ...groupListings(listings).flatMap(({ names, listing }) => ['', ...listingLines(names, listing, format)]),
      '',
      tryFirst,
      ...[...steps, 'look'].map((step) => `   ${format.paint.code(step)}`),
      '',
      welcome,
    ]);
  }

  help(): void {
    const { commands, steps, guest, availableNames } = simulatorMessages().sandbox;
    const { processes, actors, events, databases } = this.base.scenario;
    const examples = buildExamples(this.base.scenario);
    const typicalSteps = [
      'produce',
      'run',
      'fault',
      'until',
      'crash',
      'restart',
      'stop',
      'start',
      'commit-offset',
      'advance',
    ] as const;
    const transactionSteps = ['init-transactions', 'begin-transaction', 'send-offsets', 'commit-transaction'] as const;
    const brokerSteps = this.base.scenario.topics.some(({ replicas }) => replicas) ? (['broker'] as const) : [];
    const listNames = (
      kind: 'processes' | 'actors' | 'events' | 'databases',
      definitions: readonly { readonly name: string }[],
    ) => (definitions.length === 0 ? [] : [availableNames(kind, definitions.map(({ name }) => name).join(', '))]);
    this.#print([
      ...Object.entries(commands).map(([word, meaning]) => `${word.padEnd(7)}${meaning}`),
      '',
      steps,
      ...[...typicalSteps, ...transactionSteps, ...brokerSteps].flatMap((key) =>
        examples[key] ? `  ${examples[key]}` : [],
      ),
      ...this.#wrap(
        [guest(this.base.guest, this.base.guestGroup), availableNames('faults', FAULT_KINDS.join(', '))],
        0,
      ),
      ...listNames('processes', processes),
      ...listNames('actors', actors),
      ...listNames('events', events),
      ...listNames('databases', databases),
    ]);
  }

  async #addStep(line: string): Promise<void> {
    // An offset without a partition needs the current state.
    const needsCurrentRun = /offset|seek/i.test(line) || this.#yamlSteps.length > 0;
    const previousRun = needsCurrentRun ? await this.#currentRun() : null;
    const { yaml, verb } = readStep(line, this.base.scenario, (consumer) => this.#defaultPartition(consumer));
    const { diagnostics } = parseStep(yaml);
    const outcome =
      diagnostics.length > 0 ? { problems: diagnostics, refused: null } : await this.#run([...this.#yamlSteps, yaml]);
    const isStopped = 'run' in outcome && outcome.run.trace.some(({ kind }) => kind === 'run-stopped');
    if ('problems' in outcome) {
      this.#print(this.#wrap(explainRejectedLine(line, verb, outcome, this.base.scenario, this.lang), 0));
      return;
    }
    const firstStep = this.#yamlSteps.length;
    const newSteps = listExpandedTexts(outcome.run.branch)?.slice(firstStep) ?? [yaml];
    // Do not keep a step that stopped the run: no later step could follow it.
    if (!isStopped) {
      this.#yamlSteps.push(...newSteps);
      this.#typedLines.push({ line, firstStep });
      this.#lastRun = outcome;
    }
    for (const index of newSteps.keys())
      this.#showStep(outcome, index === 0 ? previousRun : outcome, firstStep + index + 1);
  }

  #showStep(outcome: ManualRun, previousRun: ManualRun | null, stepNumber: number): void {
    const { scenario, run } = outcome;
    const lookahead = newViolations(run, previousRun?.run, stepNumber);
    this.output.write(
      renderStep({ scenario, runs: [run], options: this.options }, this.textOptions, stepNumber, {
        ...lookahead,
        code: run.code,
      }),
    );
    this.#print(
      this.#wrap([...stepNotes(outcome, stepNumber, this.lang), ...redeliveryHints(run.trace, stepNumber)], 3),
    );
  }

  /** The consumer's only partition with records or a committed offset. */
  #defaultPartition(consumer: string): number | null {
    const { processes, actors } = this.base.scenario;
    const subscription = [...processes, ...actors].find(({ name }) => name === consumer)?.consumer;
    const state = this.#lastRun?.run.world;
    const group = state?.groups.get(subscription?.group ?? this.base.guestGroup ?? '');
    if (!state || !group || group.topics) return null;
    const [only, ...others] = (state.partitions.get(group.topic) ?? [])
      .filter(({ partition }) => subscription?.partitions?.includes(partition) ?? true)
      .filter(({ partition, end }) => end > 0 || state.committed(group.name, group.topic, partition) !== null);
    return only && others.length === 0 ? only.partition : null;
  }

  /**
   * The actor `guest` runs typed SQL and consumer steps that name no actor. It is defined only if a step uses it, and
   * gets a group only if it consumes: an idle consumer would show up in reports and saved files.
   */
  #baseFor(lines: readonly string[]): BaseScenario {
    const guestLines = lines.filter((line) => line.includes(guestName));
    const consumerStepPattern = /[:{]\s*(?:fetch|commit-offset|seek|pause|resume)\b/;
    const isConsumer = guestLines.some((line) => consumerStepPattern.test(line));
    const { guest, guestGroup, ...base } = this.base;
    if (guestLines.length === 0) return base;
    return { ...base, guest, guestGroup: isConsumer ? guestGroup : undefined };
  }

  #run(lines: readonly string[]) {
    return runManually(this.#baseFor(lines), toScheduledSteps(lines), this.server);
  }

  async #undo(): Promise<void> {
    const { undone, nothingToUndo } = simulatorMessages().sandbox;
    const { line, firstStep = 0 } = this.#typedLines.pop() ?? {};
    this.#yamlSteps.length = firstStep;
    this.#lastRun = null;
    this.#print([line === undefined ? nothingToUndo : undone(escapeControlChars(line))]);
  }

  async #currentRun(): Promise<ManualRun | null> {
    if (this.#lastRun) return this.#lastRun;
    const outcome = await this.#run(this.#yamlSteps);
    this.#lastRun = 'run' in outcome ? outcome : null;
    return this.#lastRun;
  }

  async #showState(): Promise<void> {
    const outcome = await this.#currentRun();
    if (!outcome) return;
    // The end of a run delivers the requests in flight, so cut the trace after the last step.
    const { trace } = outcome.run;
    const lastStepEnd = trace.findIndex(
      (event) => event.kind === 'step-ended' && event.step === this.#yamlSteps.length,
    );
    const lastShownIndex = this.#yamlSteps.length === 0 ? 0 : lastStepEnd;
    const shownEvents = trace.slice(0, lastShownIndex + 1);
    this.output.write(renderStores(shownEvents, this.lang, this.textOptions));
  }

  async #checkInvariants(): Promise<void> {
    const outcome = await this.#currentRun();
    if (!outcome) return;
    const text = new RunReport(outcome.scenario, this.options, this.textOptions).verdicts(outcome.run);
    this.output.write(text || `${simulatorMessages().sandbox.noInvariants}\n`);
    this.#print(this.#wrap(unfiredFaults(outcome.run.trace), 3));
  }

  async #save(name: string): Promise<void> {
    if (this.#yamlSteps.length === 0) {
      this.#print([simulatorMessages().sandbox.nothingToSave]);
      return;
    }
    const scenario = await scenarioToSave(
      this.#baseFor(this.#yamlSteps),
      toScheduledSteps(this.#yamlSteps),
      this.server,
    );
    this.#print([await this.#saver.save(name, scenario)]);
  }

  #wrap(texts: readonly string[], indent: number): string[] {
    return texts.flatMap((text) => wrapParagraph(text, indent, this.textOptions.columns));
  }

  #print(lines: readonly string[]): void {
    if (lines.length > 0) this.output.write(`${lines.join('\n')}\n`);
  }
}

function toScheduledSteps(lines: readonly string[]): ScheduledStep[] {
  return lines.map((yaml) => ({ yaml }));
}
