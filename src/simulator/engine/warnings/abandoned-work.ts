import type { LocalText } from '../../../common/model/text.ts';
import { isRunning, type Watcher } from './run-warning.ts';

const texts = {
  unit: (name: string): LocalText => ({
    en: `"restart" abandons what ${name} is working on, although a graceful shutdown usually finishes it. To let it finish, write "stop: ${name}" and "start: ${name}". Otherwise use "crash", or give this step an "expect" if you mean that`,
    ru: `"restart" бросает то, над чем работает ${name}, хотя штатная остановка обычно даёт закончить. Чтобы он доработал, напишите "stop: ${name}" и "start: ${name}". Иначе используйте "crash" или, если так и задумано, добавьте к шагу "expect"`,
  }),
  queuedRequest: (name: string): LocalText => ({
    en: `${name} handles one request at a time, so this one waits for a later "run" step; to run both at once, give it "instances: 2"`,
    ru: `${name} обрабатывает запросы по одному, поэтому этот ждёт следующего шага "run"; чтобы запросы шли одновременно, задайте "instances: 2"`,
  }),
};

/** Finds work that a step drops or postpones, although a real service would do it. */
export const abandonedWork: Watcher = {
  beforeStep({ step, world, warn }) {
    if (step.action !== 'run' && step.action !== 'restart') return;
    const process = world.processes.get(step.actor);
    // A module may handle several requests at once, and has its own shutdown hooks.
    if (!process || process.spec.module || !isRunning(world, step.actor)) return;
    if (step.action === 'restart') {
      if (!step.expect && process.isWorking) warn(texts.unit(step.actor));
      return;
    }
    const isBusy = process.state === 'ready' && process.unfinishedRequests.length > 0;
    if (isBusy && step.request && step.until !== 'idle') warn(texts.queuedRequest(step.actor));
  },
};
