import { present } from '../base/assert.js';
import type { Service } from '../service/service.js';
import type { Ground } from './bed/servers.js';
import type { Habits } from './bed/test-bed.js';
import { type CleanOptions, type CleanPlay, MissingTopics, playClean, Restless } from './clean-run.js';
import { Judge } from './judge/judge.js';
import { CannotVerify, type Progress } from './result.js';
import { timing } from './timing.js';

/** What the schedules are held against: two clean runs that agree. */
export interface Reference {
  /** Its service also has the topics that the clean runs have missed. */
  readonly ground: Ground;
  readonly plays: readonly [CleanPlay, CleanPlay];
  readonly judge: Judge;
  readonly habits: Habits;
  /** The silence after which the service has nothing more to do. */
  readonly pace: number;
  readonly idleWrites: readonly string[];
}

const attempts = 6;

/**
 * Plays the clean runs, at two different paces. It starts in a hurry, and plays them again more slowly if the service
 * turns out to pause for longer: a relay that polls rarely, a consumer that starts late.
 * @throws CannotVerify
 */
export async function learnReference(given: Ground, isParallel: boolean, onProgress: (progress: Progress) => void) {
  const { service } = given;
  let ground = given;
  const fullTail = Math.min(timing.tail, service.patience);
  let habits: Habits = { readers: [], topics: [] };
  let [paces, tail]: [readonly number[], number] = [timing.firstPaces, fullTail];
  let [background, idleWrites]: [string[], string[]] = [[], []];
  for (let attempt = 1; ; attempt++) {
    onProgress({ phase: 'starting' });
    const judgeOf = (plays: readonly CleanPlay[]) => {
      const runs = plays.map(({ checkpoints }) => checkpoints.map(({ state }) => state));
      return new Judge({ runs, given: givenTexts(service), ignore: service.ignore, background });
    };
    const [pace = 0, slower = 0] = paces;
    const coldPace = Math.max(slower, Math.min(timing.coldPace, fullTail / 2));
    const onInput = (input: number) => onProgress({ phase: 'clean-run', input, inputs: service.input.length });
    const playing = (options: Omit<CleanOptions, 'judge' | 'habits'>) => (signal: AbortSignal) =>
      playClean({ ...ground, signal }, { judge: judgeOf([]), habits, ...options });
    const plays = await both(
      playing({ pace, coldPace: pace, tail, restarts: false, onInput }),
      playing({ pace: slower, coldPace, tail: 0, restarts: true, onInput() {} }),
      isParallel,
      ground.signal,
    ).catch((error: unknown) => {
      if (!(error instanceof Restless || error instanceof MissingTopics)) throw error;
      if (attempt >= attempts) throw new CannotVerify({ kind: 'never-quiet', input: -1, differences: [] });
      if (error instanceof Restless) background = [...background, ...error.tables];
      else ground = withTopics(ground, error.topics);
    });
    if (!plays) continue;
    const [first, second] = plays;
    background = [...new Set([...background, ...second.startWrites])];
    const judge = judgeOf(plays);
    const differences = first.checkpoints
      .map(({ state }, index) => judge.compare(state, present(second.checkpoints[index], 'checkpoint').state))
      .find((found) => found.length > 0);
    const pauses = differences ? second.checkpoints.map(({ longestPause }) => longestPause) : [];
    const needed = Math.round(1.25 * Math.max(first.longestPause, ...pauses));
    const hasLateReader = plays.some((play) => play.hasLateReader);
    habits = second.habits.topics.length > first.habits.topics.length ? second.habits : first.habits;
    idleWrites = [...new Set([...idleWrites, ...background, ...first.idleWrites])];
    const isExplained = hasLateReader || needed > pace;
    if (!differences && (!isExplained || attempt >= attempts))
      return { ground, plays, judge, habits, pace, idleWrites } satisfies Reference;
    if (differences && (attempt >= attempts || (!isExplained && pace >= fullTail)))
      throw new CannotVerify({ kind: 'clean-runs-differ', differences });
    const next = isExplained ? Math.max(pace, needed + 200) : fullTail;
    // A tail that was long enough has shown the pauses.
    [paces, tail] = [[next, next + 600], hasLateReader || needed > fullTail ? fullTail : 0];
  }
}

function withTopics(ground: Ground, names: readonly string[]): Ground {
  const topics = [...ground.service.topics, ...names.map((name) => ({ name, partitions: 1 }))];
  return { ...ground, service: { ...ground.service, topics } };
}

/** If one run fails, the other ends before this rejects. */
async function both<Result>(
  one: (signal: AbortSignal) => Promise<Result>,
  other: (signal: AbortSignal) => Promise<Result>,
  isParallel: boolean,
  outer: AbortSignal,
): Promise<[Result, Result]> {
  if (!isParallel) return [await one(outer), await other(outer)];
  const failed = new AbortController();
  const signal = AbortSignal.any([outer, failed.signal]);
  const runs = [one(signal), other(signal)] as const;
  await Promise.all(runs.map((run) => run.catch((error: unknown) => failed.abort(error))));
  failed.signal.throwIfAborted();
  return Promise.all(runs);
}

/** The texts that the service has not made up. */
function givenTexts({ input, stubs }: Service): string[] {
  const texts = input.flatMap((each) =>
    each.kind === 'send'
      ? [each.key, each.value, ...each.headers.map(([, value]) => value)]
      : [each.path, each.body, ...Object.values(each.headers)],
  );
  return [...texts, ...stubs.map(({ body }) => body)].filter((text) => text !== null);
}
