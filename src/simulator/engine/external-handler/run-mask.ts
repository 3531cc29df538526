import type { ExternalHandler } from '../../../common/model/external-handler.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { WorldState } from '../../trace/world-state.ts';
import type { Statement } from '../recorder.ts';

type CreateMask = NonNullable<ExternalHandler['createMask']>;

interface Observers {
  readonly onEvent?: ((event: TraceEvent, world: WorldState) => void) | undefined;
  readonly onStatement?: ((statement: Statement) => void) | undefined;
}

/**
 * Masks the secrets that an external handler puts into its SQL or its rows, in everything that leaves a run. The
 * invariants see the real values, so masking cannot change a verdict.
 */
export class RunMask {
  readonly #createMask: CreateMask;
  readonly #world = new WorldState();
  #mask: ReturnType<CreateMask> | null = null;

  private constructor(createMask: CreateMask) {
    this.#createMask = createMask;
  }

  /** Returns null unless a handler gets secrets. */
  static forScenario({ processes }: Scenario): RunMask | null {
    const [createMask] = processes.flatMap(({ externalHandler }) => externalHandler?.createMask ?? []);
    return createMask ? new RunMask(createMask) : null;
  }

  /** The recorder must call the returned observers. */
  maskObservers({ onEvent, onStatement }: Observers): Observers {
    return {
      onEvent: (event) => {
        // The first event has the names of all tables, topics, groups and processes.
        this.#mask ??= this.#createMask(JSON.stringify(event));
        const masked = this.#mask(event);
        this.#world.apply(masked);
        onEvent?.(masked, this.#world);
      },
      onStatement: (statement) => onStatement?.(this.#mask?.(statement) ?? statement),
    };
  }

  maskResult<Run extends { readonly branch: unknown; readonly world: WorldState }>(run: Run): Run {
    const { branch, world, ...observed } = run;
    return { ...run, ...this.#mask?.(observed), world: this.#world };
  }
}
