import { foresightOf } from '../../../output/report/narration/violation.js';
import type { Story } from '../../../output/report/story/story.js';
import type { Run } from '../../../simulator/engine/run.js';
import { ownProgramsOf } from '../../../simulator/scenario/own-programs.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { TraceEvent } from '../../../simulator/trace/event.js';
import { WorldState } from '../../../simulator/trace/world-state.js';

/** A longer branch prints its earlier steps while it plays. Only the end of the report names their violations. */
const maxHeldSteps = 500;

/** Holds back the steps of a branch until its verdicts are known, so that a step can say that it breaks an invariant. */
export class HeldEvents {
  /** A list for each step, the unfinished one last. */
  #steps: TraceEvent[][] = [[]];
  #world = new WorldState();
  readonly #limit: number;

  constructor(
    readonly story: Story,
    readonly print: (text: string, isQuestion: boolean) => void,
  ) {
    this.#limit = needsForesight(story.scenario) ? maxHeldSteps : 0;
  }

  add(event: TraceEvent): void {
    this.#steps.at(-1)?.push(event);
    if (event.kind === 'step-ended' && this.#steps.push([]) > this.#limit + 1) this.#tell(this.#steps.shift() ?? []);
  }

  /** Prints what is held. `run` is absent if the branch has stopped without verdicts. */
  release(run?: Run): void {
    const events = this.#steps.flat();
    this.#steps = [[]];
    this.story.foresee(run && foresightOf(run));
    this.#tell(events);
    this.story.foresee(undefined);
  }

  #tell(events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'world-began') this.#world = new WorldState();
      this.#world.apply(event);
      for (const [index, part] of this.story.addEvent(event, this.#world).entries()) this.print(part, index === 1);
    }
  }
}

/** Whether the end of a run can change what its steps say: by a verdict, or by a topic whose replicas go unused. */
function needsForesight(scenario: Scenario): boolean {
  return (
    ownProgramsOf(scenario).size > 0 ||
    scenario.topics.some(({ replicas }) => replicas !== undefined) ||
    scenario.branches.some(
      ({ invariants, dataInvariants, customInvariants }) =>
        invariants.length + dataInvariants.length + customInvariants.length > 0,
    )
  );
}
