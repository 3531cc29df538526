// Finds the requests that look repeatable, although the service file does not say whether they are idempotent.

import { findMessageId } from '../../compare/roles/messages.ts';
import { inputKindKey } from '../../model/inputs.ts';
import type { State } from '../../model/state.ts';
import type { PlanningContext } from '../../plan/planning.ts';
import type { Input } from '../../service-file/service.ts';

const maxRequests = 2;

/** Returns the last such request to each endpoint. Few inputs follow it, so its copy rarely overwrites their work. */
export function findUnmarkedRequests({ service, baseline }: PlanningContext): number[] {
  const { messages } = baseline.checker.roles.evidence.observed.knownValues;
  const lastByEndpoint = new Map<string, number>();
  for (const [index, input] of service.input.entries()) {
    const message = messages[index];
    const before = baseline.runs[0].checkpoints[index]?.state;
    if (isUnmarked(input) && message && before && isOwnId(findMessageId(message), before))
      lastByEndpoint.set(inputKindKey(input), index);
  }
  return [...lastByEndpoint.values()].slice(0, maxRequests);
}

const isUnmarked = (input: Input): boolean => input.kind === 'http' && !input.idempotent && !input.isSentOnce;

/** An id that an earlier reply or a row already has names an entity, such as the account that the request changes. */
function isOwnId(id: string | null, { tables }: State): boolean {
  if (id === null || id.includes('${')) return false;
  return !tables.some(({ rows }) => rows.some((row) => row.includes(id)));
}
