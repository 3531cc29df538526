import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import type { SideEffect } from '../../../src/verify/model/schedule.ts';
import { findDeferredWork } from '../../../src/verify/plan/deferred-work.ts';
import { findFaultPoints } from '../../../src/verify/plan/fault-points.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import { request, shop } from './shop.ts';

const emptyState = { tables: [], calls: [] };

export function toEffect(step: string): SideEffect {
  const [verb, name = '', topic = ''] = step.split(' ');
  if (verb === 'produce') return { kind: 'produce', topic: name };
  if (verb === 'call') return { kind: 'call', stub: name, method: 'POST' };
  if (verb === 'ack') return { kind: 'offset-commit', group: name, topic };
  return { kind: 'commit', writes: [{ table: name, kind: verb === 'mark' ? 'update' : 'insert' }] };
}

/** Builds the checkpoint of a request from steps such as `fetch TOPIC`, `write TABLE@PROCESS` and `reply`. */
function toCheckpoint(steps: string) {
  const offsets = new Map<string, number>();
  const sideEffects = [];
  let sideEffectsBeforeReply: number | undefined;
  for (const text of steps.split(', ')) {
    const [step = '', process] = text.split('@');
    if (step === 'reply') sideEffectsBeforeReply = sideEffects.length;
    else if (step.startsWith('fetch')) offsets.set(`${step.split(' ')[1]} 0`, 0);
    else
      sideEffects.push({
        effect: toEffect(step),
        process,
        rows: [],
        followsFetch: offsets.size > 0,
        fetchedOffsets: new Map(offsets),
      });
  }
  return { sideEffects, sideEffectsBeforeReply, statements: [], state: emptyState };
}

/** Builds the baseline of requests that each cause the steps. Group `g` reads the fetched topics. */
export function createPlanning(steps: string, processCount: number, customers = ['anna']): PlanningContext {
  const single = shop('outbox', { input: customers.map((customer) => request(customer)) });
  const service = { ...single, processes: Array.from({ length: processCount }, () => single.processes[0]!) };
  const run = {
    end: { tables: [] },
    polled: [],
    checkpoints: [{ sideEffects: [], statements: [], state: emptyState }, ...customers.map(() => toCheckpoint(steps))],
  };
  const roles = { tablesWithRole: () => ['outbox'], outboxTargets: () => [{ outbox: 'outbox', to: 'relayed' }] };
  const topics = [...steps.matchAll(/fetch (\w+)/g)].map(([, topic]) => topic);
  const readers = topics.filter((topic) => steps.includes(`ack g ${topic}`)).map((topic) => ({ group: 'g', topic }));
  const baseline = {
    runs: [run, run],
    resources: { service },
    idleWrites: [],
    subscriptions: { readers, topics, slots: [] },
    checker: { roles },
  } as unknown as Baseline;
  return {
    service,
    baseline,
    faultPoints: findFaultPoints(service, baseline),
    deferredWork: findDeferredWork(baseline),
    allowsSecondInstance: true,
    canAddInstance: true,
  };
}
