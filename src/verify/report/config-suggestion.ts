// Formats suggested configuration changes, as service file lines or as an equivalent command line.

import { yamlText } from '../../common/yaml/yaml-text.ts';
import type { Service } from '../service-file/service.ts';
import type { Invocation, ReportView } from './view.ts';

export interface ConfigSuggestion {
  /** The lines to add at the top level of the service file. */
  readonly lines: readonly string[];
  /** Applies the same change to the command line. If absent, the change requires a service file. */
  readonly applyToCommand?: (invocation: Invocation) => Invocation;
}

export function suggestionLines({ lines, applyToCommand }: ConfigSuggestion, view: ReportView): string[] {
  const { invocation, service } = view.subject;
  const { advice } = view.words;
  if (service.file !== null) return [...view.prose(advice.inFile(service.file)), ...view.code(lines)];
  if (applyToCommand)
    return [...view.prose(advice.inCommand), ...view.code([view.subject.verifyCommand(applyToCommand(invocation))])];
  return [...view.prose(advice.needsFile), ...view.code([...toServiceFileLines(invocation), ...lines])];
}

/**
 * Suggests passing one of our variables under the `name` that the service expects. `template` is the variable's
 * equivalent in a service file.
 */
export function suggestVariable(name: string, builtInName: string, template: string): ConfigSuggestion {
  return {
    lines: [`env: { ${name}: "${template}" }`],
    applyToCommand: (invocation) => ({ ...invocation, target: `export ${name}=$${builtInName}; ${invocation.target}` }),
  };
}

/** Returns the complete YAML line, including the list's existing entries. */
export function listLine(list: 'ignore' | 'compare', entries: readonly string[], { service }: ReportView): string {
  const allEntries = [...new Set([...service[list], ...entries])];
  return `${list}: [${allEntries.map(yamlText).join(', ')}]`;
}

export function suggestIgnore(entries: readonly string[], view: ReportView): ConfigSuggestion {
  return { lines: [listLine('ignore', entries, view)] };
}

/** Suggests the complete `topics` section, including the topics that the service file already has. */
export function suggestTopics(added: Service['topics'], { service }: ReportView): ConfigSuggestion {
  const topicLine = ({ name, partitions }: Service['topics'][number]) => {
    const isOrdered = service.ordered.includes(name);
    const orderField = isOrdered || service.unordered?.includes(name) ? `, ordered: ${isOrdered}` : '';
    return `  ${yamlText(name)}: { partitions: ${partitions}${orderField} }`;
  };
  return { lines: ['topics:', ...[...service.topics, ...added].map(topicLine)] };
}

export function splitSend(send: string): { topic: string; path: string } {
  const separatorIndex = send.indexOf('=');
  return { topic: send.slice(0, separatorIndex), path: send.slice(separatorIndex + 1) };
}

function toServiceFileLines({ target, send, schema = [], setup }: Invocation): string[] {
  const topicLines = [...Map.groupBy(schema.map(splitSend), ({ topic }) => topic)].map(
    ([topic, files]) => `  ${yamlText(topic)}: { schema: [${files.map(({ path }) => yamlText(path)).join(', ')}] }`,
  );
  return [
    ...(topicLines.length > 0 ? ['topics:', ...topicLines] : []),
    ...(setup.length > 0 ? [`setup: [${setup.map(yamlText).join(', ')}]`] : []),
    'processes:',
    `  service: { run: ${yamlText(target)} }`,
    'input:',
    ...send.map(splitSend).map(({ topic, path }) => `  - send: { topic: ${yamlText(topic)}, file: ${yamlText(path)} }`),
  ];
}
