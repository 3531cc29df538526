import type { LocalText } from '../../../common/model/text.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { eventsOf } from '../../trace/steps.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { Process } from '../participants/process.ts';
import type { World } from '../world/world.ts';
import type { WatchedStep, Watcher } from './run-warning.ts';

const texts = {
  timer: (name: string): LocalText => ({
    en: `the timer of ${name} expires, but a process works only in "run" steps; add "run: ${name}" after this step, or "freeze: ${name}" before it`,
    ru: `таймер ${name} срабатывает, но процесс работает только в шагах "run"; добавьте "run: ${name}" после этого шага или "freeze: ${name}" перед ним`,
  }),
  inPoll: (name: string): LocalText => ({
    en: `between two "run" steps, ${name} waits in poll, so it takes no record and never exceeds max.poll.interval.ms; to make it slow, pause it in a record with "until"`,
    ru: `между шагами "run" ${name} ждёт внутри poll: записей не берёт и max.poll.interval.ms не превышает; чтобы он тормозил, остановите его посреди записи через "until"`,
  }),
};

/** Finds an `advance` that passes a time that the author set for a process, while the process does nothing. */
export class IdleProcesses implements Watcher {
  /** The processes that have run without an error since their database last changed. */
  readonly #upToDate = new Set<string>();
  #sleepers: readonly Process[] = [];

  beforeStep({ step, world }: WatchedStep): void {
    if (step.action === 'advance') this.#sleepers = [...world.processes.values()].filter(({ isAsleep }) => isAsleep);
  }

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    const { step, world } = watched;
    for (const database of new Set(eventsOf(events, 'rows-committed').map((commit) => commit.database)))
      for (const { name, spec } of world.processes.values())
        if (spec.database === database) this.#upToDate.delete(name);
    for (const name of world.processes.keys()) {
      if (!runsProcess(step, name)) continue;
      const hasFailed = eventsOf(events, 'operation').some(({ actor, client }) => actor === name && client !== 'ok');
      if (hasFailed) this.#upToDate.delete(name);
      else this.#upToDate.add(name);
    }
    if (step.action !== 'advance') return;
    for (const process of world.processes.values()) {
      const { name, spec, state } = process;
      if (spec.module || state !== 'ready') continue;
      const missesWork = !this.#upToDate.has(name) && this.#hasExpiredTimer(process, step.milliseconds);
      if (missesWork && isCheckedBeforeNextRun(watched, name)) watched.warn(texts.timer(name));
      if (!process.isInUnit && outwaitsPollInterval(process, step.milliseconds, world))
        watched.warn(texts.inPoll(name));
    }
  }

  #hasExpiredTimer(process: Process, elapsed: number): boolean {
    if (this.#sleepers.includes(process)) return !process.isAsleep;
    const interval = Number(process.spec.programOptions.interval);
    return !process.isInUnit && interval > 0 && elapsed >= interval;
  }
}

/** Otherwise the next `run` step makes up for the missed work before anybody looks. */
function isCheckedBeforeNextRun({ step: advance, world, laterSteps }: WatchedStep, name: string): boolean {
  if (advance.expect) return true;
  for (const step of laterSteps()) {
    if (runsProcess(step, name)) return false;
    if (step.action === 'check' || step.expect) return true;
  }
  const { invariants, steps } = world.options.branch;
  return !invariants.includes('drained') && steps.some((step) => runsProcess(step, name));
}

function runsProcess(step: Step, name: string): boolean {
  return step.action === 'run-all' || (step.action === 'run' && step.actor === name);
}

function outwaitsPollInterval({ name, consumer }: Process, elapsed: number, { recorder }: World): boolean {
  if (!consumer?.polled.isEmpty || consumer.spec.partitions !== null) return false;
  const interval = consumer.spec.config['max.poll.interval.ms'];
  if (interval === undefined || elapsed <= Number(interval)) return false;
  const state = recorder.monitor.world;
  return topicsOf(consumer.group).some((topic) =>
    state.partitionsOf(name, topic).some((partition) => {
      const { end } = state.partition(topic, partition);
      return end > (state.position(name, topic, partition) ?? end);
    }),
  );
}
