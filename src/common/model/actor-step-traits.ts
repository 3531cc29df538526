import { ACTOR_STEPS, type ActorStep } from './names.ts';

interface ActorStepTraits {
  /** The client that the step uses. `play` chooses the default actor by it. */
  readonly client: 'database' | 'producer' | 'transactional-producer' | 'consumer' | 'external';
  /** Allows the short form `C1: fetch`. The step type's `link` then gets null. */
  readonly canStandAlone: boolean;
  /** Allows a process in place of the actor. */
  readonly acceptsProcess: boolean;
}

/** These are not in the step types' modules, because code that those modules import needs them too. */
export const actorStepTraits = {
  sql: { client: 'database', canStandAlone: false, acceptsProcess: false },
  produce: { client: 'producer', canStandAlone: false, acceptsProcess: false },
  enqueue: { client: 'producer', canStandAlone: false, acceptsProcess: false },
  ack: { client: 'producer', canStandAlone: false, acceptsProcess: false },
  nack: { client: 'producer', canStandAlone: false, acceptsProcess: false },
  fetch: { client: 'consumer', canStandAlone: true, acceptsProcess: false },
  'commit-offset': { client: 'consumer', canStandAlone: false, acceptsProcess: false },
  seek: { client: 'consumer', canStandAlone: false, acceptsProcess: true },
  join: { client: 'consumer', canStandAlone: true, acceptsProcess: false },
  leave: { client: 'consumer', canStandAlone: true, acceptsProcess: false },
  effect: { client: 'external', canStandAlone: false, acceptsProcess: false },
  'init-transactions': { client: 'transactional-producer', canStandAlone: true, acceptsProcess: false },
  'send-offsets': { client: 'transactional-producer', canStandAlone: false, acceptsProcess: false },
  'commit-transaction': { client: 'transactional-producer', canStandAlone: true, acceptsProcess: false },
  'abort-transaction': { client: 'transactional-producer', canStandAlone: true, acceptsProcess: false },
  'begin-transaction': { client: 'transactional-producer', canStandAlone: true, acceptsProcess: false },
  pause: { client: 'consumer', canStandAlone: true, acceptsProcess: true },
  resume: { client: 'consumer', canStandAlone: true, acceptsProcess: true },
} as const satisfies Record<ActorStep, ActorStepTraits>;

/** The actor steps that a process can take too. */
export type ProcessStep = {
  [Name in ActorStep]: (typeof actorStepTraits)[Name]['acceptsProcess'] extends true ? Name : never;
}[ActorStep];

export function acceptsProcess(name: ActorStep): name is ProcessStep {
  return actorStepTraits[name].acceptsProcess;
}

/** The actor steps that can be written without a value. */
export const BARE_STEPS: readonly ActorStep[] = ACTOR_STEPS.filter((name) => actorStepTraits[name].canStandAlone);

export function canStandAlone(word: string): boolean {
  return BARE_STEPS.some((name) => name === word);
}
