import { findDeclared } from '../../common/model/instance-name.ts';
import { isJsonObject, parseJson } from '../../common/model/json.ts';
import type { CodeScope } from '../json-trace/page-challenge.ts';
import type { ChallengePart } from '../scenario/challenge.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** Lists the names that the code of a process can use. */
export function describeScope(
  process: string,
  { processes, branches, events, topics }: Scenario,
): CodeScope | undefined {
  const spec = findDeclared(process, processes);
  if (!spec || spec.module) return undefined;
  const requests = branches.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.action === 'run' && step.request ? [step.request] : [])),
  );
  const records = spec.consumer ? events.map(({ value }) => parseJson(value)).filter(isJsonObject) : [];
  // A request may become a record.
  const inputs = spec.program === 'poller' ? [] : [...records, ...requests];
  const texts = inputs.flatMap((input) => Object.values(input)).filter((value) => typeof value === 'string');
  return {
    role: spec.program,
    database: spec.database,
    fields: [...new Set(inputs.flatMap((input) => Object.keys(input)))],
    words: [...new Set(texts.filter((text) => /^[\p{L}_]{4,}$/u.test(text)))],
    topics: topics.map(({ name }) => name),
  };
}

export function withScope(part: ChallengePart, scenario: Scenario): ChallengePart & { readonly scope?: CodeScope } {
  const scope = part.kind === 'code' && part.solution !== null && describeScope(part.of, scenario);
  return scope ? { ...part, scope } : part;
}
