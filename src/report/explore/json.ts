import type { Exploration } from '../../explore/explore.js';
import type { FaultKind } from '../../model/fault.js';
import type { Operation } from '../../model/names.js';
import { escapedJson } from '../escaped-json.js';
import { stepText } from '../step-text.js';
import type { NamedExploration } from './text.js';

interface CellDocument {
  readonly operation: Operation;
  readonly fault: FaultKind;
  readonly verdict: 'held' | 'violated' | 'masked' | 'unknown';
  readonly violated: readonly string[];
}

/** What was found out about one variant. Numbers are whole and may be longer than a double holds exactly. */
interface FoundDocument {
  /** The variant that was asked for; null where each process ran its own. */
  readonly variant: string | null;
  /** Whether nothing within the bound is unknown. */
  readonly complete: boolean;
  /** Schedules covered, and the different states that they lead through. */
  readonly schedules: bigint;
  readonly states: number;
  /** Schedules that were really played. */
  readonly played: number;
  /** How often PostgreSQL was asked for something that was not known. */
  readonly misses: number;
  readonly ends: readonly { readonly violated: readonly string[]; readonly count: bigint }[];
  /** All operations of one name together. */
  readonly matrix: readonly CellDocument[];
  /** The same by program and by occurrence in a unit of work, from 1. */
  readonly callSites: readonly (CellDocument & { readonly program: string; readonly occurrence: number })[];
  readonly counterexample: {
    readonly violated: readonly string[];
    readonly faults: number;
    /** In the words of the scenario language. */
    readonly steps: readonly string[];
    /** For `inbox-sim run <scenario> --replay`. */
    readonly token: string;
    /** The scenario that shows it, as YAML. */
    readonly scenario: string;
  } | null;
}

/** The JSON of an exploration. As with that of a run, `version` grows when something that was there changes or goes. */
export interface ExplorationDocument extends FoundDocument {
  readonly format: 'inbox-sim/exploration';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string; readonly branch: string | null };
  readonly bound: {
    readonly faults: readonly FaultKind[];
    readonly maxFaults: number;
    readonly crashes: number;
    readonly processes: number;
  };
  /** The variant beside it; null where there is none. */
  readonly against: FoundDocument | null;
}

export interface TokenedExploration extends NamedExploration {
  readonly token: string | null;
}

export function renderExplorationJson([first, second]: readonly [TokenedExploration, TokenedExploration?]): string {
  const { world, bound } = first.exploration;
  const { id, hash } = world.scenario;
  const document: ExplorationDocument = {
    ...{ format: 'inbox-sim/exploration', version: 1, scenario: { id, hash, branch: world.branch } },
    ...foundDocument(first),
    bound: { ...bound, processes: world.processes },
    against: second ? foundDocument(second) : null,
  };
  return `${withLongNumbers(document)}\n`;
}

function foundDocument({ exploration, token }: TokenedExploration): FoundDocument {
  const { world, complete, schedules, states, played, queries: questions, ends, cells, counterexample } = exploration;
  return {
    ...{ variant: world.variant, complete, schedules, states, played, misses: questions, ends, matrix: cells },
    callSites: exploration.callSites,
    counterexample: counterexample && {
      violated: counterexample.violated,
      faults: counterexample.faults,
      steps: stepsOf(counterexample),
      token: token ?? '',
      scenario: counterexample.text,
    },
  };
}

function stepsOf({ scenario }: NonNullable<Exploration['counterexample']>): string[] {
  return scenario.branches.flatMap(({ steps }) => steps.map((step) => stepText(step, scenario.events)));
}

const longNumber = /"whole number (\d+)"/g;

/** JSON has numbers of any length, and `JSON.stringify` has none for a `bigint`. */
function withLongNumbers(document: ExplorationDocument): string {
  const plain: unknown = JSON.parse(
    JSON.stringify(document, (_, value) => (typeof value === 'bigint' ? `whole number ${value}` : value)),
  );
  return escapedJson(plain, 2).replaceAll(longNumber, '$1');
}
