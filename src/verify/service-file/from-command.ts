import type { Span } from '../../common/model/diagnostic.ts';
import { type Located, Reader } from '../../common/yaml/reader.ts';
import { topicNamePattern } from '../../servers/kafka/protocol/topic-name.ts';
import type { ParsedInput, ParsedService } from './grammar.ts';
import { ServiceLinker } from './link.ts';
import { type LoadedService, toLoadResult } from './load.ts';
import type { LoaderHost } from './service-files.ts';

export interface CommandOptions {
  readonly send: readonly { readonly topic: string; readonly path: string }[];
  /** Several files for one topic are listed in order. */
  readonly schema?: readonly { readonly topic: string; readonly path: string }[];
  /** SQL files and folders of migrations. */
  readonly setup?: readonly string[];
  /** The recovery timeout in milliseconds. */
  readonly recoveryTimeout?: number | undefined;
}

/** Builds a single-process service from command-line arguments. Diagnostic spans refer to the returned `text`. */
export function serviceFromCommand(
  command: string,
  { send, schema = [], setup = [], recoveryTimeout }: CommandOptions,
  host: LoaderHost,
): LoadedService & { readonly text: string } {
  const reader = new Reader('', () => 1);
  const appendArgument = (prefix: string, value: string): Located<string> => {
    reader.text += prefix + value;
    return { value, span: { start: reader.text.length - value.length, end: reader.text.length } };
  };
  const run = appendArgument('', command);
  const steps = setup.map((path) => appendArgument(' --setup ', path));
  const appendPair = (flag: string, { topic: name, path }: CommandOptions['send'][number]) => {
    const topic = appendArgument(` ${flag} `, name);
    if (!topicNamePattern.test(name)) reader.wrongValue(topic.span, 'topic-name', name);
    return { topic, file: appendArgument('=', path) };
  };
  const input = send.map((pair): ParsedInput => {
    const { topic, file } = appendPair('--send', pair);
    return { span: file.span, send: { span: file.span, topic, file } };
  });
  const topics = new Map<string, { name: Located<string>; value: { schema: Located<string>[]; span: Span } }>();
  for (const pair of schema) {
    const { topic, file } = appendPair('--schema', pair);
    const earlierFiles = topics.get(topic.value)?.value.schema ?? [];
    topics.set(topic.value, { name: topic, value: { schema: [...earlierFiles, file], span: topic.span } });
  }
  const { span } = run;
  const process = { name: { value: 'service', span }, value: { run, span } };
  const parsed: ParsedService = {
    span,
    setup: steps,
    topics: [...topics.values()],
    processes: { value: [process], span },
    input: { value: input, span },
    'recovery-timeout': recoveryTimeout,
  };
  const service = new ServiceLinker(parsed, reader, host).link(null);
  return { ...toLoadResult(service, reader), text: reader.text };
}
