import { declaredName, findDeclared } from '../../common/model/instance-name.ts';
import {
  type Command,
  commands,
  firstWordOf,
  labelOf,
  listCommands,
} from '../../simulator/programs/inline/commands.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { CodeVocabulary } from '../report/challenge/keywords.ts';

/** Returns the field names that a process's code can read from its records or requests. */
export function availableFields(process: string, { branches, processes, events, challenge }: Scenario): string[] {
  const requestSteps = (branches[0]?.steps ?? []).flatMap((step) =>
    step.action === 'run' && step.request ? [step] : [],
  );
  const isConsumer = Boolean(findDeclared(process, processes)?.consumer);
  const instances = processes.filter((spec) => declaredName(spec) === process).map(({ name }) => name);
  if (!isConsumer) return Object.keys(requestSteps.find(({ actor }) => instances.includes(actor))?.request ?? {});
  const part = challenge?.parts.find(({ id }) => id === `code:${process}`);
  const usedNames: readonly string[] = `${part?.start} ${part?.solution}`.match(/(?<=[^:]:)\w+/g) ?? [];
  // Every record has these, but most challenges have no use for them.
  const metadata = ['value', ...['key', 'partition', 'offset'].filter((name) => usedNames.includes(name))];
  try {
    const record = events[0] ? Object(JSON.parse(events[0].value ?? '')) : (requestSteps[0]?.request ?? {});
    return [...new Set([...Object.keys(record), ...metadata])];
  } catch {
    return metadata;
  }
}

/** The help mentions a command such as `send` only if the challenge has a use for it. */
export function describeVocabulary(process: string, scenario: Scenario): CodeVocabulary {
  const spec = findDeclared(process, scenario.processes);
  const part = scenario.challenge?.parts.find(({ id }) => id === `code:${process}`);
  const authorsCode = `${part?.start}\n${part?.solution}`;
  // Without the solution, the help lists every command that the process can use.
  const isWithheld = scenario.challenge?.isWithheld;
  const isUseful = (command: Command) => {
    if (command === commands['commit-offset'] || (command === commands.send && spec?.topic)) return true;
    if (isWithheld) return command !== commands.send || scenario.topics.length > 0;
    return new RegExp(`^\\s*${firstWordOf(command)}\\b`, 'im').test(authorsCode);
  };
  const useful = listCommands(spec?.program).filter((command) => command.help === 'if-used' && isUseful(command));
  return { fields: availableFields(process, scenario), commands: useful.map(labelOf) };
}
