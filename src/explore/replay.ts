import { platform } from '#platform';
import { limits } from '../base/limits.js';
import type { Scenario } from '../scenario/scenario.js';
import type { FreeWorld } from '../scenario/scenario-text.js';
import type { Schedule } from '../scenario/schedule.js';
import { type Counterexample, textOf } from './counterexample.js';

/** Grows when a token means something else than before. */
const version = '1';
const hashChars = 12;

/** What a token carries besides the scenario that it belongs to. */
interface Carried extends Schedule, Pick<FreeWorld, 'branch' | 'variant' | 'processes'> {
  readonly violates: readonly string[];
}

/** A schedule as a word to paste: it belongs to the text of one scenario, and says which. */
export function tokenOf(
  { scenario, branch, variant, processes }: FreeWorld,
  { schedule, violated }: Pick<Counterexample, 'schedule' | 'violated'>,
): string {
  const carried: Carried = { ...schedule, branch, variant, processes, violates: violated };
  const packed = platform.deflate(JSON.stringify(carried));
  return [version, scenario.hash.slice(0, hashChars), packed].join('.');
}

/** Why a token says nothing about a scenario: it is none, or it was made for another text, by `made`. */
export type TokenProblem = 'no-token' | 'other-version' | 'other-scenario';

/** The scenario that a token tells, made from the text that it belongs to. */
export function replayedText(
  source: string,
  scenario: Scenario,
  token: string,
): { readonly text: string } | { readonly problem: TokenProblem } {
  const [made, hash, packed] = token.split('.');
  if (!made || !hash || !packed) return { problem: 'no-token' };
  if (made !== version) return { problem: 'other-version' };
  if (hash !== scenario.hash.slice(0, hashChars)) return { problem: 'other-scenario' };
  const carried = unpacked(packed);
  if (!carried || !scenario.branches.some(({ name }) => name === carried.branch)) return { problem: 'no-token' };
  const { branch, variant, processes, violates, steps, without } = carried;
  try {
    return { text: textOf({ source, scenario, branch, variant, processes }, { steps, without }, { violates }) };
  } catch {
    return { problem: 'no-token' };
  }
}

function unpacked(packed: string): Carried | null {
  try {
    const text = platform.inflate(packed, limits.scenarioBytes);
    const carried: unknown = JSON.parse(text);
    return typeof carried === 'object' && carried !== null && 'steps' in carried && 'without' in carried
      ? (carried as Carried)
      : null;
  } catch {
    return null;
  }
}
