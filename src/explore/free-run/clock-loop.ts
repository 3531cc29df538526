import { assertDefined } from '../../common/base/assert.ts';
import type { Instant } from '../../common/base/time.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { hasTrait } from './event-traits.ts';
import type { Move } from './move.ts';
import type { ModulePause } from './pause.ts';
import type { LocalState } from './run-state.ts';
import type { ClockAdvance } from './script.ts';
import type { TimeDependence } from './time-use.ts';

/**
 * The clock as a participant in a free run: its moves are the scenario's `advance` steps. It also fingerprints the
 * state that matters only as time passes, such as an offset's age.
 */
export class ClockLoop {
  readonly world: World;
  readonly advances: readonly ClockAdvance[];
  /** Replaces `time` after a late advance. Until then, a scenario does not pay for time that may never pass. */
  readonly lateTime: TimeDependence;
  /** Set if the `advance` step is a pause of modules. */
  readonly pause: ModulePause | null;
  /** The moves of the clock, in milliseconds, that have last extended a slow statement. */
  extension: number[] = [];
  #advancesTaken = 0;
  #hasEnded = false;
  #time: TimeDependence;
  #hasAdvancedLate = false;
  /** Whether the last `tick` found only idle timers. */
  #hasIdleTimers = false;
  /** For each `advance` so far, the timed clients that were frozen. The trace does not show a freeze. */
  readonly #frozenClients: (readonly string[])[] = [];

  constructor(
    world: World,
    advances: readonly ClockAdvance[],
    time: TimeDependence,
    lateTime: TimeDependence,
    pause: ModulePause | null,
  ) {
    this.world = world;
    this.advances = advances;
    this.lateTime = lateTime;
    this.pause = pause;
    this.#time = time;
  }

  get time(): TimeDependence {
    return this.#time;
  }

  get #standsStill(): boolean {
    return this.advances.length === 0 && !this.#hasAdvancedLate;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get next(): ClockAdvance | undefined {
    return this.#hasEnded ? undefined : this.advances[this.#advancesTaken];
  }

  get localState(): LocalState {
    // Retention would delete the record on which a consumer is stuck, so the run is also checked before that.
    const mayEnd = !this.#hasEnded && (!this.next || this.time.kafkaDataExpires);
    return {
      fingerprint: [this.#advancesTaken, this.#hasEnded],
      ...(this.world.modules && { awaitsTimer: !this.#hasIdleTimers && !this.#hasEnded }),
      ...(this.pause && { pause: this.pause.straggler ? 'straggling' : 'planned' }),
      next: this.next ? 'advance' : null,
      ...(mayEnd && { atRest: 'end' }),
      occurrence: 1,
      fetchPositions: null,
      fetchesAnyPartition: false,
      changedBy: 'nothing',
      hasTimer: false,
    };
  }

  /** Takes the next `advance` step. */
  async advance(): Promise<void> {
    const { milliseconds } = assertDefined(this.advances[this.#advancesTaken++], 'advance step');
    this.#frozenClients.push(this.time.timedClients.filter((name) => this.world.participant(name).state === 'frozen'));
    this.#hasIdleTimers = false;
    await this.world.advance(milliseconds);
    this.pause?.begin();
  }

  /** Moves the clock to the next timer of a module. If all timers are idle, a straggler continues instead. */
  async tick({ isEarly, straggler }: Move): Promise<void> {
    const { pause } = this;
    if (straggler) pause?.freeze(straggler);
    const scope = pause?.isOver ? 'working' : 'active';
    const milliseconds = this.world.modules?.planTick(isEarly ? 'any' : scope) ?? null;
    if (milliseconds !== null) await this.advanceLate(milliseconds, isEarly);
    else if (pause?.straggler) await pause.thaw();
    else this.#hasIdleTimers = true;
  }

  /** Returns false if that brings nothing new. */
  async extendSlowStatement(): Promise<boolean> {
    this.extension = [];
    const modules = assertDefined(this.world.modules, 'modules');
    return modules.extendSlowStatement((milliseconds) => this.extension.push(milliseconds));
  }

  async advanceLate(milliseconds: number, isEarly = false): Promise<void> {
    this.#hasIdleTimers = false;
    this.#hasAdvancedLate = true;
    this.#time = this.lateTime;
    await (isEarly ? this.world.modules?.advanceEarly(milliseconds) : this.world.advance(milliseconds));
  }

  end(): void {
    this.#hasEnded = true;
  }

  /**
   * The clients that were frozen while time passed, and the records that retention or compaction removed from the logs.
   */
  get sharedFingerprint(): unknown {
    if (this.#standsStill) return null;
    if (!this.time.kafkaDataExpires && !this.time.mayCompact) return this.#frozenClients;
    const { events, monitor } = this.world.recorder;
    const deleted = events.flatMap((event) => {
      if (event.kind !== 'record-appended' || monitor.world.isInLog(event.record)) return [];
      return JSON.stringify([event.record, monitor.world.stored(event.record)?.transaction?.state]);
    });
    return [this.#frozenClients, deleted.sort()];
  }

  /**
   * Returns the events that set or fired the participant's timers since it started, with their times. The timers
   * themselves are private to the clients.
   */
  fingerprintOf(name: string): unknown {
    if (this.#standsStill) return null;
    const isTimed = this.time.timedClients.includes(name);
    let history: string[] = [];
    let now: Instant = 0;
    for (const event of this.world.recorder.events) {
      if (event.kind === 'clock-advanced' || event.kind === 'world-began') now = event.clock;
      if (event.kind === 'process' && event.name === name) history = [];
      if (event.kind === 'session-ended' && event.actor === name) history.push(`${event.session} ${event.timeout}`);
      const entry = isTimed ? kafkaActivity(event, name) : null;
      // A consumer that has left its group starts again with a new client.
      if (entry?.startsWith('leave ok')) history = [];
      else if (entry && history.at(-1) !== `${entry} ${now}`) history.push(`${entry} ${now}`);
    }
    return history;
  }
}

/**
 * Summarizes an event for the timer fingerprint. Returns null if the event does not involve this participant's Kafka
 * clients.
 */
function kafkaActivity(event: TraceEvent, name: string): string | null {
  if (!hasTrait(event, 'sets-timers')) return null;
  switch (event.kind) {
    case 'operation':
      if (event.actor !== name || isSqlOperation(event.name)) return null;
      return `${event.name} ${event.client} ${event.server} ${fetchedRecords(event).length}`;
    case 'process':
      return event.name === name && event.state === 'started' ? event.state : null;
    case 'record-queued':
      return event.actor === name ? event.kind : null;
    case 'concluded':
    case 'assignment-changed':
    case 'membership-lost':
    case 'offset-committed':
      return event.process === name ? event.kind : null;
  }
}
