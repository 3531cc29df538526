import { callEntry, type Entry } from '../entries.ts';
import { callSignature, holdsInput, holdsStoredValue } from './call-roles.ts';
import { mayBeIdempotencyKey } from './libraries.ts';
import type { RoleSource } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

const callShape = (entry: Entry): string =>
  JSON.stringify([callSignature(entry), [...new Set(entry.leaves.map(({ field }) => field))]]);

/** The kinds of call that the baseline makes, at startup and for its inputs. */
export class BaselineCalls {
  private readonly evidence: RoleEvidence;
  /** Null until the baseline has run. */
  private readonly signatures: ReadonlySet<string> | null;
  private readonly startupCallsByShape: ReadonlyMap<string, readonly Entry[]>;
  /** The shapes of the startup calls that also follow an input. */
  private readonly sharedShapes: ReadonlySet<string>;

  constructor(evidence: RoleEvidence) {
    this.evidence = evidence;
    const { entries, observations } = evidence.observed;
    const calls = entries.flat().filter(({ call }) => call !== null);
    this.signatures = entries.length > 0 ? new Set(calls.map(callSignature)) : null;
    const startupCalls = new Set(observations.runs.flatMap(([start]) => start?.calls ?? []));
    this.startupCallsByShape = Map.groupBy(
      [...startupCalls].map((call) => callEntry(call, mayBeIdempotencyKey)),
      callShape,
    );
    const laterCalls = calls.filter(({ call }) => call && !startupCalls.has(call));
    this.sharedShapes = new Set(laterCalls.filter((entry) => this.resemblesStartupCall(entry)).map(callShape));
  }

  /** Whether the baseline has no call with this stub, method and path pattern. */
  isOfNewKind(entry: Entry): boolean {
    return this.signatures !== null && !this.signatures.has(callSignature(entry));
  }

  /**
   * Returns null unless the call is like one that precedes the first input. That is no proof if an input makes such a
   * call too, or if it carries stored data, as the delivery of a seed row does.
   */
  matchStartupCall(entry: Entry): RoleSource | null {
    if (!this.resemblesStartupCall(entry)) return null;
    const mayBeWork =
      this.sharedShapes.has(callShape(entry)) ||
      entry.leaves.some((leaf) => holdsStoredValue(entry, leaf, this.evidence));
    return mayBeWork ? 'likeness' : 'observation';
  }

  /** A value that the call has even before the first input equals an input only by chance. */
  private resemblesStartupCall(entry: Entry): boolean {
    const inputLeaves = entry.leaves.filter((leaf) => holdsInput(leaf, this.evidence));
    const startupCalls = this.startupCallsByShape.get(callShape(entry)) ?? [];
    return startupCalls.some(({ leaves }) =>
      inputLeaves.every(({ path, text }) => leaves.some((leaf) => leaf.path === path && leaf.text === text)),
    );
  }
}
