import { type Command, InvalidArgumentError, Option } from 'commander';
import { launchCommand } from '../../common/api/launcher.ts';
import { limits } from '../../common/base/limits.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { serveMessages } from '../../serve/messages/serve-messages.ts';
import { isLocaleName, versionRange } from '../../servers/local-postgres/option.ts';
import type { Address } from '../../servers/wire/kafka/cluster.ts';
import { parseAddress, parseInteger } from '../../terminal/flag-parsers.ts';
import { exitCodesHelp } from '../../terminal/help.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { languageOption } from '../../terminal/shared-options.ts';

interface NewTopic {
  readonly name: string;
  readonly partitions: number;
}

export interface ServeFlags {
  readonly kafkaPort?: number;
  readonly topic?: readonly NewTopic[];
  /** The rules as text. The command parses them, so that other commands need not load the parser. */
  readonly fault?: readonly string[];
  readonly kafka?: Address;
  readonly kafkaUsername?: string;
  readonly kafkaPassword?: string;
  readonly tls?: boolean;
  readonly postgres?: string;
  readonly postgresPort?: number;
  readonly postgresVersion?: number;
  readonly postgresLocale?: string;
  readonly postgresMapNames?: boolean;
  readonly stopOnEof?: boolean;
  readonly branch?: string;
  readonly plain?: boolean;
  readonly format?: 'text' | 'json';
  readonly lang?: string;
}

/** `name` or `name:partitions`. Kafka allows 249 characters in a name, and forbids the names `.` and `..`. */
const topicFlagPattern = /^(?!\.{1,2}(?::|$))([\w.-]{1,249})(?::(\d{1,9}))?$/;

const exampleRules = [
  'commit-offset past 1: lost-reply',
  'produce to orders: error NOT_ENOUGH_REPLICAS',
  'fetch from orders: delay 5s',
];

/** Defines the `serve` command. The caller attaches its action. */
export function defineServe(program: Command): Command {
  const help = serveMessages().help.serve;
  const examples = () => [
    ...exampleRules.map((rule) => `  ${launchCommand()} serve --fault ${quoteArgument(rule)}`),
    `  ${launchCommand()} serve --postgres local --fault ${quoteArgument('commit: lost-reply')}`,
  ];
  return program
    .command('serve')
    .description(help.about)
    .argument('[scenario]', help.scenario)
    .option('--kafka-port <n>', help.port, (text) => parseInteger(text, [0, 65_535]))
    .option('--topic <name[:n]>', help.topic, parseTopic)
    .option('--fault <rule>', help.fault, (rule, earlier: string[] = []) => [...earlier, rule])
    .option('--kafka <host:port>', help.kafka, parseAddress)
    .option('--kafka-username <name>', help.kafkaUsername)
    .option('--kafka-password <text>', help.kafkaPassword)
    .option('--tls', help.tls)
    .option('--postgres <local|url>', help.postgres)
    .option('--postgres-port <n>', help.port, (text) => parseInteger(text, [0, 65_535]))
    .option('--postgres-version <n>', help.postgresVersion, (text) => parseInteger(text, versionRange))
    .option('--postgres-locale <name>', help.postgresLocale, parseLocale)
    .option('--postgres-map-names', help.postgresMapNames)
    .option('--branch <branch>', help.branch)
    .option('--plain', help.plain)
    .option('--stop-on-eof', help.stopOnEof)
    .addOption(
      new Option('--format <format>', cliMessages().help.shared.format).choices(['text', 'json']).default('text'),
    )
    .addOption(languageOption())
    .addHelpText('after', () => ['', help.examples, ...examples(), '', help.input].join('\n'))
    .addHelpText('after', exitCodesHelp(serveMessages().help.exitCodes.serve));
}

function parseTopic(text: string, earlier: readonly NewTopic[] = []): NewTopic[] {
  const { usage } = cliMessages();
  const [, name, count = '1'] = topicFlagPattern.exec(text) ?? [];
  const partitions = Number(count);
  if (name === undefined || partitions < 1 || partitions > limits.partitions)
    throw new InvalidArgumentError(usage.topic(limits.partitions));
  if (earlier.some((topic) => topic.name === name)) throw new InvalidArgumentError(usage.topicTwice);
  return [...earlier, { name, partitions }];
}

function parseLocale(text: string): string {
  if (!isLocaleName(text)) throw new InvalidArgumentError(cliMessages().usage.locale);
  return text;
}
