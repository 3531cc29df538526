import type { SourceSite } from '../../common/model/program-module.ts';
import type { ChangedState } from '../problems/sandbox-problems.ts';
import { type AnyFunction, Patch } from '../sandbox/patches.ts';
import { findRandomStandIn } from '../sandbox/random-patches.ts';
import { watchState } from './changed-state.ts';
import { buildScopeExpression, findGeneratorState, type Scope, type TurnSetup } from './generator-state.ts';
import { Inspector } from './inspector.ts';
import { ReachableCode, type ReachedFunction } from './reachable-code.ts';
import { listWriteSites, type WriteSite } from './write-sites.ts';

/** Watches the code that a program can call, for one command or library call. Create it before the first turn. */
export class ProgramInspection {
  readonly findChangedState: () => ChangedState;
  readonly #inspector = new Inspector();
  readonly #writes: WriteSite[];
  readonly #unusedWrites = new Set<WriteSite>();
  readonly #setups: TurnSetup[] = [];
  #turn: { readonly start: object; readonly cleanups: (() => void)[] } | null = null;

  constructor(program: AnyFunction) {
    const code = new ReachableCode(this.#inspector, program);
    this.findChangedState = watchState(code);
    for (const { holder, key } of code.references) this.#replaceSavedReference(holder, key);
    for (const reached of code.functions) this.#isolateGenerator(reached);
    // V8's coverage would miss functions that are already compiled, and would reset that of the user's test runner.
    for (const site of listWriteSites(code)) {
      const markUsed = () => this.#turn !== null && this.#unusedWrites.delete(site);
      if (this.#inspector.watch(site.position, '', markUsed)) this.#unusedWrites.add(site);
    }
    this.#writes = [...this.#unusedWrites];
  }

  get usedWrites(): SourceSite[] {
    return this.#writes.filter((site) => !this.#unusedWrites.has(site)).map((site) => site.describe());
  }

  get unusedWrites(): SourceSite[] {
    return [...this.#unusedWrites].map((site) => site.describe());
  }

  enterTurn(start: object): () => void {
    const cleanups = this.#setups.map((setUp) => setUp(start));
    this.#turn = { start, cleanups };
    return () => {
      this.#turn = null;
      for (const cleanUp of cleanups.toReversed()) cleanUp();
      this.#inspector.removeFinishedWatches();
    };
  }

  close(): void {
    this.#inspector.close();
  }

  /** A test imports its packages before the simulation starts, so they may have saved a real random function. */
  #replaceSavedReference(holder: object, key: string): void {
    const standIn = findRandomStandIn(Reflect.get(holder, key));
    if (!standIn) return;
    const patch = new Patch(holder, key, () => standIn);
    this.#setups.push(() => {
      patch.apply();
      return () => patch.revert();
    });
  }

  /** Only code inside a function can assign to its variables, so this waits for the first call. */
  #isolateGenerator(reached: ReachedFunction): void {
    const state = findGeneratorState(reached);
    if (!state) return;
    this.#inspector.watch(reached.target, buildScopeExpression(state), (scope: Scope) => {
      const setUp = state.attach(scope);
      this.#setups.push(setUp);
      this.#turn?.cleanups.push(setUp(this.#turn.start));
      return true;
    });
  }
}
