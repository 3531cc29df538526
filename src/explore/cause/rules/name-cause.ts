import { matchRule } from '../../../common/model/cause-rules.ts';
import type { CauseName } from '../../../common/model/causes.ts';
import { listDeclared } from '../../../common/model/instance-name.ts';
import { recordName } from '../../../common/model/record.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import { localText } from '../../../simulator/report/picture/local-text.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Harm } from '../harm.ts';
import { EventHistory } from './history.ts';
import { type FactName, facts, rules } from './table.ts';

export interface NamedCause {
  readonly name: CauseName;
  /** The sentences that state the facts. */
  readonly facts: LocalText;
}

/** Looks for a cause in the processes that the user wrote. Returns null if the trace shows none, or several. */
export function nameCause(run: Run, harm: Harm, { processes }: Scenario): NamedCause | null {
  const suspects = listDeclared(processes).filter(({ module, programOptions }) => module || programOptions.code);
  const [cause = null, ...others] = suspects.flatMap((process) =>
    listEvents(run, harm).flatMap((event) => listFittingCauses(new EventHistory(run, harm, process, event, processes))),
  );
  return others.every(({ name }) => name === cause?.name) ? cause : null;
}

/** A violation about an offset names a record instead of its event. */
function listEvents({ trace }: Run, { events, evidence }: Harm): readonly string[] {
  if (events.length > 0) return events;
  return eventsOf(trace, 'record-appended').flatMap(({ record, event }) =>
    recordName(record) === evidence?.args.record && event !== null ? event : [],
  );
}

function listFittingCauses(history: EventHistory): NamedCause[] {
  const results = new Map<FactName, { sentences: LocalText[] } | null>();
  const check = (fact: FactName) => {
    if (!results.has(fact)) {
      const result = facts[fact](history);
      results.set(fact, result ? { sentences: result === true ? [] : [result] } : null);
    }
    return results.get(fact) ?? null;
  };
  return (Object.keys(rules) as (keyof typeof rules)[]).flatMap((name) => {
    const shown = matchRule<FactName, { sentences: LocalText[] }>(rules[name], check);
    if (!shown) return [];
    const sentences = [...new Set(shown)].flatMap((fact) => fact.sentences);
    return { name, facts: localText(({ language }) => sentences.map((text) => `${text[language]}.`).join(' ')) };
  });
}
