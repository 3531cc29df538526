// Turns a seed into bursts of inputs and faults. Changing how a seed is used changes what stored ids replay.

import { seededRandom } from '../../common/base/random.js';
import { type Fault, type FaultPoint, faultTrigger, type Trigger } from '../model/schedule.js';
import type { InputSource, StressInput } from './input-source.js';

/** What a plan can vary for one service. */
export interface StressChoices {
  readonly inputs: Pick<InputSource, 'round' | 'maxRounds'>;
  /** False if copies of the inputs do no new work. */
  readonly hasCopies: boolean;
  /** The distinct side effects of the inputs, and those of them that follow the acknowledgment. */
  readonly sites: readonly FaultPoint[];
  readonly deferredSites: readonly FaultPoint[];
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
const fetchSizes = [null, 1, 400];
const sendModes = ['single', 'together', 'transaction'] as const;

type Random = ReturnType<typeof seededRandom>;
type Card =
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

/** The faults are dealt from a deck, so that even one seed has most kinds. */
const deck: readonly Card[] = [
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
const slowCards: readonly Card[] = ['outage', 'outage', 'leave', 'leave'];

export function planStress(seed: number, choices: StressChoices): StressPlan {
  const random = seededRandom(seed);
  const inputs = drawInputs(choices, random);
  // One kind of fault can hide the effect of another, as a restart does, so later seeds leave some kinds out.
  const isDefaultSeed = seed === 1;
  const allCards = isDefaultSeed ? deck : [...deck, ...slowCards];
  const kinds = [...new Set(allCards)].filter(() => isDefaultSeed || random(2) === 0);
  const cards = shuffle(
    allCards.filter((card) => kinds.includes(card)),
    random,
  );
  const instances = (isDefaultSeed || random(3) > 0) && choices.canAddInstance ? 2 : 1;
  const maxFetchBytes = pick(fetchSizes, random);
  const maxBurst = choices.hasCopies ? planSize.burst : 2;
  const readsRecords = inputs.some(({ content }) => content.kind === 'send');
  const canRebalance = instances === 2 && readsRecords;
  const steps: StressStep[] = [];
  while (inputs.length > 0) {
    const card = cards[steps.length % cards.length];
    const sending = pick(sendModes, random);
    // A separate generator keeps the other steps the same if a service gains a side effect.
    const fault = card ? dealFault(card, choices, seededRandom(random(2 ** 31))) : null;
    const burst = inputs.splice(0, 1 + random(maxBurst));
    const hasRecords = burst.every(({ content }) => content.kind === 'send');
    steps.push({
      fault: card === 'leave' && !canRebalance ? null : fault,
      inputs: burst,
      sending: sending === 'transaction' && !(hasRecords && choices.allowsTransactions) ? 'together' : sending,
      pause: random(4) / 2,
    });
  }
  return { instances, maxFetchBytes: readsRecords ? maxFetchBytes : null, steps };
}

/** Mixes neighboring rounds. An input never precedes an earlier one with which it shares an id. */
function drawInputs({ inputs, hasCopies }: StressChoices, random: Random): StressInput[] {
  if (!hasCopies) return inputs.round(0).slice(0, planSize.inputs);
  const waiting: StressInput[] = [];
  for (let round = 1; waiting.length < planSize.inputs && round <= inputs.maxRounds; round++)
    waiting.push(...inputs.round(round));
  waiting.splice(planSize.inputs);
  const drawn: StressInput[] = [];
  while (waiting.length > 0) {
    const next = waiting.slice(0, planSize.burst);
    const free = next.filter((input, at) =>
      next.slice(0, at).every(({ sharedIds }) => !sharedIds.some((id) => input.sharedIds.includes(id))),
    );
    drawn.push(...waiting.splice(waiting.indexOf(pick(free, random)), 1));
  }
  return drawn;
}

function dealFault(card: Card, choices: StressChoices, random: Random): Fault | null {
  const { sites, deferredSites, statementFaults, serverFaults } = choices;
  if (card === 'statement' || card === 'server') {
    const faults = card === 'statement' ? statementFaults : serverFaults;
    return faults.length > 0 ? pick(faults, random) : null;
  }
  const isLong = card === 'long-request' || card === 'long-reply';
  const targets = isLong && deferredSites.length > 0 ? deferredSites : [...sites, ...deferredSites];
  if (targets.length === 0) return null;
  const site = { ...pick(targets, random), occurrence: 1, next: null };
  if (isLong)
    return {
      kind: 'stall',
      site,
      stall: { milliseconds: stallTimes.long, holds: card === 'long-reply' ? 'reply' : 'request' },
    };
  if (card !== 'short-stall') return { kind: card, site };
  return {
    kind: 'stall',
    site,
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
