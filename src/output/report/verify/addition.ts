// Formats suggested configuration changes, as service file lines or as an equivalent command line.

import type { Invocation, View } from './view.js';

export interface Addition {
  /** The lines to add at the top level of the service file. */
  readonly lines: readonly string[];
  /** Applies the same change to the command line. If absent, the change requires a service file. */
  readonly inCommand?: (given: Invocation) => Invocation;
}

export function additionLines({ lines, inCommand }: Addition, view: View): string[] {
  const { given, service } = view.subject;
  const { advice } = view.words;
  if (service.file !== null) return [...view.prose(advice.inFile(service.file)), ...view.code(lines)];
  if (inCommand) return [...view.prose(advice.inCommand), ...view.code([view.subject.verifyCommand(inCommand(given))])];
  return [...view.prose(advice.needsFile), ...view.code([...fileOf(given), ...lines])];
}

/**
 * Suggests passing one of our variables under the `name` that the service expects. `template` is the variable's
 * equivalent in a service file.
 */
export function variableAddition(name: string, ours: string, template: string): Addition {
  return {
    lines: [`env: { ${name}: "${template}" }`],
    inCommand: (given) => ({ ...given, target: `export ${name}=$${ours}; ${given.target}` }),
  };
}

/** Returns the complete YAML line, including the list's existing entries. */
export function listLine(list: 'ignore' | 'compare', entries: readonly string[], { service }: View): string {
  return `${list}: [${[...new Set([...service[list], ...entries])].map(yamlText).join(', ')}]`;
}

export function ignoreAddition(entries: readonly string[], view: View): Addition {
  return { lines: [listLine('ignore', entries, view)] };
}

export function yamlText(text: string): string {
  const isPlain = /^(?:\.{0,2}\/)?[\p{L}_][\p{L}\w./-]*$/u.test(text) && !/^(?:null|true|false)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}

export function splitSend(send: string): { topic: string; path: string } {
  const at = send.indexOf('=');
  return { topic: send.slice(0, at), path: send.slice(at + 1) };
}

function fileOf({ target, send, setup }: Invocation): string[] {
  return [
    ...(setup.length > 0 ? [`setup: [${setup.map(yamlText).join(', ')}]`] : []),
    'processes:',
    `  service: { run: ${yamlText(target)} }`,
    'input:',
    ...send.map(splitSend).map(({ topic, path }) => `  - send: { topic: ${yamlText(topic)}, file: ${yamlText(path)} }`),
  ];
}
