import { type Command, InvalidArgumentError, Option } from 'commander';
import { cliMessages } from '../../../app/cli-messages.js';
import { formatDuration, parseDuration } from '../../../common/base/time.js';
import { SUITE_REPORTERS } from '../../../output/report/reporters/reporter.js';
import type { Address } from '../../../servers/wire/kafka/cluster.js';
import { parseInteger } from '../../flag-parsers.js';
import { exitCodesHelp } from '../../help.js';
import { launcher } from '../../launcher.js';
import { forceOption, languageOption } from '../../shared-options.js';
import { parseAddress } from '../serve/serve-flags.js';
import { parseReporter, type TestFlags } from '../test/test-flags.js';

export interface VerifyFlags extends Pick<TestFlags, 'reporter' | 'force' | 'lang' | 'postgres'> {
  readonly send?: readonly string[];
  readonly setup?: readonly string[];
  readonly kafka?: Address;
  /** The recovery timeout as typed. The loader validates it like the value in a service file. */
  readonly recoveryTimeout?: string;
  /** The total time limit, in milliseconds. */
  readonly budget: number;
  readonly workers?: number;
  readonly shard?: { readonly index: number; readonly count: number };
  readonly list?: boolean;
  readonly quick?: boolean;
  readonly failed?: boolean;
  /** The ids or kinds of the schedules to replay. */
  readonly replay?: readonly string[];
  readonly verbose?: boolean;
  readonly fresh?: boolean;
  readonly strict?: boolean;
  readonly isolate?: boolean;
  readonly yes?: boolean;
  readonly format: 'text' | 'html';
  readonly out?: string;
}

const defaultBudget = 30 * 60_000;
const flagLimits = { budget: 24 * 3_600_000, workers: 64, shards: 1000 };

/** Defines the `verify` command. The caller attaches its action. */
export function defineVerify(program: Command): Command {
  const { help } = cliMessages();
  const verifyHelp = help.verify;
  const examples = ["'./stock' --send orders=events.jsonl", 'service.yaml --quick', 'service.yaml --replay 3c'];
  return program
    .command('verify')
    .summary(verifyHelp.about)
    .description(`${verifyHelp.about}\n\n${verifyHelp.details}`)
    .argument('<service>', verifyHelp.service)
    .allowExcessArguments()
    .option('--send <topic=file...>', verifyHelp.send)
    .option('--setup <path...>', verifyHelp.setup)
    .option('--postgres <local|url>', verifyHelp.postgres)
    .option('--kafka <host:port>', help.serve.kafka, parseAddress)
    .option('--recovery-timeout <duration>', verifyHelp.recoveryTimeout)
    .addOption(new Option('--patience <duration>').hideHelp().conflicts('recoveryTimeout'))
    .hook('preAction', (command) => {
      // `--patience` is an alias for `--recovery-timeout`.
      const value: unknown = command.getOptionValue('patience');
      if (value !== undefined) command.setOptionValue('recoveryTimeout', value);
    })
    .addOption(
      new Option('--budget <duration>', verifyHelp.budget).argParser(parseBudget).default(defaultBudget, '30m'),
    )
    .option('--workers <n>', verifyHelp.workers, (text) => parseInteger(text, [1, flagLimits.workers]))
    .option('--shard <i/n>', verifyHelp.shard, parseShard)
    .addOption(new Option('--list', verifyHelp.list).conflicts(['format', 'reporter']))
    .addOption(new Option('--quick', verifyHelp.quick).conflicts(['failed', 'replay']))
    .addOption(new Option('--failed', verifyHelp.failed).conflicts(['replay', 'shard']))
    .addOption(new Option('--replay <ids>', verifyHelp.replay).argParser(parseIds).conflicts('shard'))
    .option('--verbose', verifyHelp.verbose)
    .option('--fresh', verifyHelp.fresh)
    .option('--strict', verifyHelp.strict)
    .option('--isolate', verifyHelp.isolate)
    .option('--yes', verifyHelp.yes)
    .addOption(new Option('--format <format>', verifyHelp.format).choices(['text', 'html']).default('text'))
    .option('--out <file>', help.shared.out)
    .option('--reporter <name[:file]>', help.test.reporter(SUITE_REPORTERS.join(', ')), parseReporter)
    .addOption(forceOption())
    .addOption(languageOption())
    .addHelpText('after', () =>
      ['', verifyHelp.examples, ...examples.map((args) => `  ${launcher()} verify ${args}`)].join('\n'),
    )
    .addHelpText('after', exitCodesHelp('verify'));
}

function parseBudget(text: string): number {
  const milliseconds = parseDuration(text);
  if (milliseconds && milliseconds <= flagLimits.budget) return milliseconds;
  throw new InvalidArgumentError(cliMessages().usage.duration(formatDuration(flagLimits.budget)));
}

function parseIds(text: string, earlier: readonly string[] = []): string[] {
  const ids = text.split(/[\s,]+/).filter((id) => id !== '');
  return [...earlier, ...(ids.length > 0 ? ids : [text])];
}

function parseShard(text: string): NonNullable<VerifyFlags['shard']> {
  const [index = 0, count = 0] = /^(\d{1,9})\/(\d{1,9})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (index >= 1 && index <= count && count <= flagLimits.shards) return { index, count };
  throw new InvalidArgumentError(cliMessages().usage.shard(flagLimits.shards));
}
