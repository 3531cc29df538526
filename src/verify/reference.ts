import { present } from '../base/assert.js';
import type { Ground } from './bed/servers.js';
import type { Habits } from './bed/test-bed.js';
import { type CleanPlay, commitsOf } from './checkpoint.js';
import { type CleanOptions, paceFor, playClean, Restless } from './clean-run.js';
import { disagreement } from './clean-verdict.js';
import { Judge, type JudgeOptions } from './judge/judge.js';
import { MissingTopics, tellsOfUnknownTopic, UnnamedTopic } from './missing-topics.js';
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
  /** Whether a run with higher sequences and offsets has ended like one without. */
  readonly mayShift: boolean;
  /** The entries of questions that the clean runs raise between themselves, so that no fault is to blame. */
  readonly unsteady: readonly string[];
}

const attempts = 8;

const union = <Value>(...lists: (readonly Value[])[]): Value[] => [...new Set(lists.flat())];

/**
 * Plays the clean runs, at two different paces. It starts in a hurry, and plays them again more slowly if the service
 * turns out to pause for longer: a relay that polls rarely, a consumer that starts late.
 * @throws CannotVerify
 */
export async function learnReference(ground: Ground, isParallel: boolean, onProgress: (progress: Progress) => void) {
  const runs = new CleanRuns(ground, isParallel, onProgress);
  for (let attempt = 1; attempt <= attempts; attempt++) {
    onProgress({ phase: 'starting' });
    const plays = await runs.play();
    const reference = plays && runs.judge(plays, attempt === attempts);
    if (reference) return reference;
  }
  throw new CannotVerify({ kind: 'never-quiet', input: -1, differences: [] });
}

/** What one attempt at the clean runs hands on to the next. */
class CleanRuns {
  #habits: Habits = { readers: [], topics: [] };
  #paces: readonly number[] = timing.firstPaces;
  readonly #fullTail: number;
  #tails: readonly [first: number, second: number];
  /** Off once the second run has not ended like the first: the input may name the order 1. */
  #shifts = true;
  #seen: Pick<JudgeOptions, 'background' | 'idleCommits' | 'polled' | 'shifted'> = {
    background: [],
    idleCommits: [],
    polled: [],
    shifted: null,
  };
  #idleWrites: readonly string[] = [];
  #guesses: readonly string[] | null = null;

  constructor(
    private ground: Ground,
    private readonly isParallel: boolean,
    private readonly onProgress: (progress: Progress) => void,
  ) {
    this.#fullTail = Math.min(timing.tail, ground.service.patience);
    this.#tails = [this.#fullTail, 0];
  }

  /** Null if the attempt has only taught us how to make the next one. */
  async play(): Promise<[CleanPlay, CleanPlay] | null> {
    const [[pace = 0, slower = 0], [tail, secondTail], shifts] = [this.#paces, this.#tails, this.#shifts];
    const coldPace = Math.max(slower, Math.min(timing.coldPace, this.#fullTail / 2));
    const watch = Math.min(timing.idleWatch, tail / 2);
    const inputs = this.ground.service.input.length;
    const onInput = (input: number) => this.onProgress({ phase: 'clean-run', input, inputs });
    const playing = (options: Omit<CleanOptions, 'judge' | 'habits' | 'watch'>) => (signal: AbortSignal) =>
      playClean({ ...this.ground, signal }, { judge: this.#judgeOf([]), habits: this.#habits, watch, ...options });
    const second = playing({ pace: slower, coldPace, tail: secondTail, isSecond: true, shifts, onInput() {} });
    try {
      const [one, other] = await both(
        playing({ pace, coldPace: pace, tail, isSecond: false, shifts: false, onInput }),
        (signal) =>
          second(signal).catch((error: unknown) =>
            shifts && error instanceof CannotVerify ? null : Promise.reject(error),
          ),
        this.isParallel,
        this.ground.signal,
      );
      if (other) return [one, other];
      this.#shifts = false;
    } catch (error) {
      if (error instanceof Restless) {
        const { background, idleCommits } = this.#seen;
        this.#seen = {
          ...this.#seen,
          background: union(background, error.tables),
          idleCommits: [...idleCommits, ...error.commits],
        };
      } else if (error instanceof MissingTopics) this.#addTopics(error.topics);
      else if (!(error instanceof UnnamedTopic)) throw error;
      else if (!this.#guess(error.guesses)) throw new CannotVerify({ kind: 'unknown-topic' }, error.log);
    }
    return null;
  }

  /** Null if the runs must be played again. @throws CannotVerify */
  judge(plays: readonly [CleanPlay, CleanPlay], isLast: boolean): Reference | null {
    const [first, second] = plays;
    const [{ pace }, fullTail, { patience }] = [first, this.#fullTail, this.ground.service];
    this.#paces = [pace, second.pace];
    this.#learn(plays);
    const judge = this.#judgeOf(plays);
    const pairs = first.checkpoints.map(({ state }, index) => ({
      before: first.checkpoints[index - 1]?.state,
      expected: state,
      found: present(second.checkpoints[index], 'checkpoint').state,
    }));
    const differing = pairs.find(({ expected, found }) => judge.compare(expected, found).length > 0);
    const pauses = differing ? second.checkpoints.map(({ longestPause }) => longestPause) : [];
    const longest = Math.max(first.longestPause, ...pauses);
    const needed = Math.round(1.25 * longest);
    const hasLateReader = plays.some((play) => play.hasLateReader);
    const isExplained = hasLateReader || needed > pace;
    if (!differing && (!isExplained || isLast)) {
      const unsteady = union(
        pairs.flatMap(({ expected, found }) => judge.questions(expected, found).map(({ entry }) => entry)),
      );
      return this.#lacksTopic(first, judge) && !isLast ? null : this.#referenceOf(plays, judge, unsteady);
    }
    if (differing && !isExplained && this.#shifts && !isLast) {
      [this.#shifts, this.#tails] = [false, [0, 0]];
      return null;
    }
    const atEnd =
      differing &&
      disagreement(judge, { before: differing.before, expected: first.end, found: second.end }, second.log);
    const lacksWork = atEnd?.obstacle.kind === 'work-varies';
    const hasWaited = this.#tails[1] >= patience;
    if (atEnd && lacksWork && hasWaited) throw atEnd;
    if (differing && (isLast || (!isExplained && pace >= fullTail && !lacksWork)))
      throw new CannotVerify({
        kind: 'clean-runs-differ',
        differences: judge.compare(differing.expected, differing.found),
      });
    const next = isExplained ? Math.max(pace, paceFor(longest)) : fullTail;
    this.#paces = [next, next + 600];
    // A tail that was long enough has shown the pauses. Work counts as missing only after the patience.
    this.#tails =
      lacksWork && !isExplained ? [patience, patience] : [hasLateReader || needed > fullTail ? fullTail : 0, 0];
    return null;
  }

  #learn([first, second]: readonly [CleanPlay, CleanPlay]): void {
    const seen = this.#seen;
    const background = union(seen.background, second.startWrites);
    const run = second.checkpoints.map(({ state }) => state);
    this.#seen = {
      background,
      idleCommits: [...seen.idleCommits, ...first.idleCommits],
      polled: union(seen.polled, first.polled),
      shifted: second.shift ? { run, shift: second.shift } : seen.shifted,
    };
    this.#habits = second.habits.topics.length > first.habits.topics.length ? second.habits : first.habits;
    this.#idleWrites = union(this.#idleWrites, background, first.idleWrites);
  }

  #judgeOf(plays: readonly CleanPlay[]): Judge {
    const { input, stubs, ignore, compare } = this.ground.service;
    return new Judge({
      ...this.#seen,
      ...{ input, ignore, compare, answers: stubs.map(({ body }) => body), readTopics: this.#habits.topics },
      runs: plays.map(({ checkpoints }) => checkpoints.map(({ state }) => state)),
      commits: commitsOf(plays[0]?.checkpoints.slice(1).flatMap(({ changes }) => changes) ?? []),
      shifted: plays.length > 0 ? this.#seen.shifted : null,
    });
  }

  /** Whether a relay may be waiting for a topic that a further attempt will have. */
  #lacksTopic({ topicGuesses, log }: CleanPlay, judge: Judge): boolean {
    if (this.ground.service.elsewhere.relay || judge.roles.tablesOf('unsent-outbox').length === 0) return false;
    if (this.#guess(topicGuesses)) return true;
    if (tellsOfUnknownTopic(log)) throw new CannotVerify({ kind: 'unknown-topic' }, log);
    return false;
  }

  /** Only once, and never in a real cluster. Returns whether it has added a topic. */
  #guess(names: readonly string[]): boolean {
    const { service, realKafka } = this.ground;
    if (this.#guesses !== null || realKafka) return false;
    const spelling = (name: string) => name.replaceAll('.', '_');
    const taken = new Set([...service.topics.map(({ name }) => name), ...this.#habits.topics].map(spelling));
    this.#guesses = names.filter((name) => !taken.has(spelling(name)));
    this.#addTopics(this.#guesses);
    return this.#guesses.length > 0;
  }

  #addTopics(names: readonly string[]): void {
    const { service } = this.ground;
    const topics = [...service.topics, ...names.map((name) => ({ name, partitions: 1 }))];
    [this.ground, this.#tails] = [{ ...this.ground, service: { ...service, topics } }, [this.#fullTail, 0]];
  }

  #referenceOf(plays: readonly [CleanPlay, CleanPlay], judge: Judge, unsteady: readonly string[]): Reference {
    const { service } = this.ground;
    const isUsed = (topic: string) => plays[0].end.records.some((record) => record.topic === topic);
    const topics = service.topics.filter(({ name }) => !this.#guesses?.includes(name) || isUsed(name));
    // A start that was waited for beyond the timeout must not count as stuck after a kill.
    const startTimeout = Math.max(service.startTimeout, ...plays.map((play) => 2 * play.startMilliseconds));
    const ground = { ...this.ground, service: { ...service, topics, startTimeout } };
    return {
      ground,
      plays,
      judge,
      habits: this.#habits,
      pace: this.#paces[0] ?? 0,
      idleWrites: this.#idleWrites,
      mayShift: this.#shifts,
      unsteady,
    };
  }
}

/** If one run fails, the other ends before this rejects. */
async function both<One, Other>(
  one: (signal: AbortSignal) => Promise<One>,
  other: (signal: AbortSignal) => Promise<Other>,
  isParallel: boolean,
  outer: AbortSignal,
): Promise<[One, Other]> {
  if (!isParallel) return [await one(outer), await other(outer)];
  const failed = new AbortController();
  const signal = AbortSignal.any([outer, failed.signal]);
  const runs = [one(signal), other(signal)] as const;
  await Promise.all(runs.map((run) => run.catch((error: unknown) => failed.abort(error))));
  failed.signal.throwIfAborted();
  return Promise.all(runs);
}
