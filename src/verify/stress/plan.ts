// Turns a seed into bursts of inputs and faults. Changing how a seed is used changes what stored ids replay.

import { seededRandom } from '../../common/base/random.ts';
import { type Fault, type FaultPoint, faultTrigger, type Trigger } from '../model/schedule.ts';
import type { InputSource, StressInput } from './input-source.ts';

/** What a plan can vary for one service. */
export interface StressChoices {
  readonly inputs: Pick<InputSource, 'round' | 'maxRounds'>;
  /** Whether copies of the inputs, made with fresh ids, cause new work. If not, a plan sends only the originals. */
  readonly canUseCopies: boolean;
  /** The distinct side effects of the inputs, and those of them that follow the acknowledgment. */
  readonly faultPoints: readonly FaultPoint[];
  readonly deferredFaultPoints: readonly FaultPoint[];
  readonly statementFaults: readonly Fault[];
  /** The server restarts and failed fetches. */
  readonly serverFaults: readonly Fault[];
  readonly canAddInstance: boolean;
  readonly allowsTransactions: boolean;
}

export interface StressStep {
  /** Armed just before the inputs are sent. It may hit the work of any input. */
  readonly fault: Fault | null;
  readonly inputs: readonly StressInput[];
  /** Records go one by one, in one batch or in a transaction. Requests go one by one, or otherwise concurrently. */
  readonly sending: 'single' | 'together' | 'transaction';
  /** The pause after the inputs, as a share of the service's usual time for one. */
  readonly pause: number;
}

export interface StressPlan {
  readonly instances: 1 | 2;
  readonly maxFetchBytes: number | null;
  readonly steps: readonly StressStep[];
}

const planSize = { inputs: 36, burst: 5 };
/** The long stall outlasts a lease of a few seconds. */
const stallTimes = { short: 1000, long: 6000 };
/** Fetch limits in bytes: none, one batch at a time, and a few batches. */
const fetchSizes = [null, 1, 400];
const pauseShares = [0, 0.5, 1, 1.5];
const sendModes = ['single', 'together', 'transaction'] as const;

type Random = ReturnType<typeof seededRandom>;
type FaultChoice =
  | 'kill'
  | 'short-stall'
  | 'long-request'
  | 'long-reply'
  | 'lost-reply'
  | 'lost-request'
  | 'error'
  | 'statement'
  | 'sigterm'
  | 'server'
  | 'outage'
  | 'leave';

/** A plan shuffles this list and cycles through it, so that even one seed has most kinds of fault. */
const faultPool: readonly FaultChoice[] = [
  'kill',
  'kill',
  'short-stall',
  'short-stall',
  'long-request',
  'long-reply',
  'lost-reply',
  'lost-request',
  'error',
  'statement',
  'sigterm',
  'server',
];

/** These faults take several seconds, so the seed of a default run has none. */
const slowFaults: readonly FaultChoice[] = ['outage', 'outage', 'leave', 'leave'];

export function planStress(seed: number, choices: StressChoices): StressPlan {
  const random = seededRandom(seed);
  const inputs = drawInputs(choices, random);
  // One kind of fault can hide the effect of another, as a restart does, so later seeds leave some kinds out.
  const isDefaultSeed = seed === 1;
  const candidates = isDefaultSeed ? faultPool : [...faultPool, ...slowFaults];
  const enabledKinds = [...new Set(candidates)].filter(() => isDefaultSeed || random(2) === 0);
  const faultOrder = shuffle(
    candidates.filter((choice) => enabledKinds.includes(choice)),
    random,
  );
  const wantsSecondInstance = isDefaultSeed || random(3) > 0;
  const instances = wantsSecondInstance && choices.canAddInstance ? 2 : 1;
  const maxFetchBytes = pick(fetchSizes, random);
  const maxBurst = choices.canUseCopies ? planSize.burst : 2;
  const readsRecords = inputs.some(({ content }) => content.kind === 'send');
  const canRebalance = instances === 2 && readsRecords;
  const steps: StressStep[] = [];
  while (inputs.length > 0) {
    const choice = faultOrder[steps.length % faultOrder.length];
    const sending = pick(sendModes, random);
    // A separate generator keeps the other steps the same if a service gains a side effect.
    const fault = choice ? createFault(choice, choices, seededRandom(random(2 ** 31))) : null;
    const burst = inputs.splice(0, 1 + random(maxBurst));
    const hasOnlyRecords = burst.every(({ content }) => content.kind === 'send');
    const canUseTransaction = hasOnlyRecords && choices.allowsTransactions;
    steps.push({
      fault: choice === 'leave' && !canRebalance ? null : fault,
      inputs: burst,
      sending: sending === 'transaction' && !canUseTransaction ? 'together' : sending,
      pause: pick(pauseShares, random),
    });
  }
  return { instances, maxFetchBytes: readsRecords ? maxFetchBytes : null, steps };
}

/** Mixes neighboring rounds. An input never precedes an earlier one with which it shares an id. */
function drawInputs({ inputs, canUseCopies }: StressChoices, random: Random): StressInput[] {
  if (!canUseCopies) return inputs.round(0).slice(0, planSize.inputs);
  const undrawnInputs: StressInput[] = [];
  for (let round = 1; undrawnInputs.length < planSize.inputs && round <= inputs.maxRounds; round++)
    undrawnInputs.push(...inputs.round(round));
  undrawnInputs.splice(planSize.inputs);
  const drawnInputs: StressInput[] = [];
  while (undrawnInputs.length > 0) {
    const window = undrawnInputs.slice(0, planSize.burst);
    const eligibleInputs = window.filter((input, index) =>
      window.slice(0, index).every(({ sharedIds }) => !sharedIds.some((id) => input.sharedIds.includes(id))),
    );
    const nextInput = pick(eligibleInputs, random);
    undrawnInputs.splice(undrawnInputs.indexOf(nextInput), 1);
    drawnInputs.push(nextInput);
  }
  return drawnInputs;
}

function createFault(choice: FaultChoice, choices: StressChoices, random: Random): Fault | null {
  const { faultPoints, deferredFaultPoints, statementFaults, serverFaults } = choices;
  if (choice === 'statement' || choice === 'server') {
    const faults = choice === 'statement' ? statementFaults : serverFaults;
    return faults.length > 0 ? pick(faults, random) : null;
  }
  const isLong = choice === 'long-request' || choice === 'long-reply';
  const targets =
    isLong && deferredFaultPoints.length > 0 ? deferredFaultPoints : [...faultPoints, ...deferredFaultPoints];
  if (targets.length === 0) return null;
  const faultPoint = { ...pick(targets, random), occurrence: 1, next: null };
  if (isLong)
    return {
      kind: 'stall',
      faultPoint,
      stall: { milliseconds: stallTimes.long, holds: choice === 'long-reply' ? 'reply' : 'request' },
    };
  if (choice !== 'short-stall') return { kind: choice, faultPoint };
  return {
    kind: 'stall',
    faultPoint,
    stall: { milliseconds: stallTimes.short, holds: pick(['request', 'reply'] as const, random) },
  };
}

function pick<Item>(items: readonly Item[], random: Random): Item {
  return items[random(items.length)] as Item;
}

function shuffle<Item>(items: readonly Item[], random: Random): Item[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random(rest.length), 1));
}

/** Removes everything that can expose a bug with one of these triggers. */
export function withoutTriggers(plan: StressPlan, triggers: ReadonlySet<Trigger>): StressPlan {
  const avoidsOverlap = triggers.has('overlap');
  return {
    ...plan,
    instances: avoidsOverlap ? 1 : plan.instances,
    steps: plan.steps.map((step) => ({
      ...step,
      fault: step.fault && triggers.has(faultTrigger(step.fault)) ? null : step.fault,
      sending: avoidsOverlap && step.sending === 'together' ? 'single' : step.sending,
    })),
  };
}
