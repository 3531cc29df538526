import { declaredName, findDeclared } from '../../common/model/instance-name.js';
import type { CodeCommand, CodeVocabulary } from '../../output/report/challenge/keywords.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';

/** Returns the field names that a process's code can read from its records or requests. */
export function availableFields(process: string, { branches, processes, events }: Scenario): string[] {
  const requestSteps = (branches[0]?.steps ?? []).flatMap((step) =>
    step.action === 'run' && step.request ? [step] : [],
  );
  const isConsumer = Boolean(findDeclared(process, processes)?.consumer);
  const instances = processes.filter((spec) => declaredName(spec) === process).map(({ name }) => name);
  if (!isConsumer) return Object.keys(requestSteps.find(({ actor }) => instances.includes(actor))?.request ?? {});
  try {
    const record = events[0] ? Object(JSON.parse(events[0].value ?? '')) : (requestSteps[0]?.request ?? {});
    return [...new Set([...Object.keys(record), 'value'])];
  } catch {
    return ['value'];
  }
}

/** The help mentions `send` and `respond` only if the challenge has a use for them. */
export function describeVocabulary(process: string, scenario: Scenario): CodeVocabulary {
  const spec = findDeclared(process, scenario.processes);
  const part = scenario.challenge?.parts.find(({ id }) => id === `code:${process}`);
  const authorsCode = `${part?.start}\n${part?.solution}`;
  // Without the solution, the help lists every command that the process can use.
  const isWithheld = scenario.challenge?.isWithheld;
  const commands: CodeCommand[] = [];
  if (spec?.consumer) commands.push('commit offset');
  if (spec?.topic || (isWithheld && scenario.topics.length > 0) || /^\s*send\b/im.test(authorsCode))
    commands.push('send');
  if ((isWithheld && spec?.program === 'endpoint') || /^\s*respond\b/im.test(authorsCode)) commands.push('respond 201');
  return { fields: availableFields(process, scenario), commands };
}
