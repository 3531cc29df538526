import { parseJson } from '../../common/model/json.ts';
import type { Request } from '../programs/ports.ts';
import { constantPayload } from './grammar/values.ts';
import type { Scenario } from './scenario.ts';

/** The input that a challenge's outage, backlog and replay use: a request, or a record whose value is a JSON object. */
export type FirstInput = { readonly actor: string } & (
  | { readonly request: Request }
  | { readonly topic: string; readonly key: string | null; readonly value: Readonly<Record<string, unknown>> }
);

/** Finds the first request or record of the first branch, and the index of its step. */
export function findFirstInput({ branches: [branch] }: Scenario): (FirstInput & { readonly step: number }) | null {
  for (const [index, step] of (branch?.steps ?? []).entries()) {
    if (step.action === 'run' && step.request) return { step: index, actor: step.actor, request: step.request };
    if (step.action !== 'produce') continue;
    const { topic, key, value } = step.record;
    return {
      step: index,
      actor: step.actor,
      topic,
      key: constantPayload(key) ?? null,
      value: Object(parseJson(constantPayload(value))),
    };
  }
  return null;
}
