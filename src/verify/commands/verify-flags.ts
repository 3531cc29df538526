import { type Command, InvalidArgumentError, Option } from 'commander';
import { launchCommand } from '../../common/api/launcher.ts';
import { formatDuration, parseDuration } from '../../common/base/time.ts';
import { serveMessages } from '../../serve/messages/serve-messages.ts';
import { parseReporter, type TestFlags } from '../../simulator/commands/suite/test-flags.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { SUITE_REPORTERS } from '../../simulator/report/reporters/reporter.ts';
import { parseAddress, parseInteger } from '../../terminal/flag-parsers.ts';
import { exitCodesHelp } from '../../terminal/help.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { forceOption, keepWritesOption, languageOption } from '../../terminal/shared-options.ts';
import { defaultBudget, type VerifySettings, verifyLimits } from '../api/settings.ts';
import { verifyMessages } from '../messages/verify-messages.ts';

export interface VerifyFlags extends VerifySettings, Pick<TestFlags, 'reporter' | 'force'> {
  readonly yes?: boolean;
  readonly format: 'text' | 'html';
  readonly out?: string;
}

/** Defines the `verify` command. The caller attaches its action. */
export function defineVerify(program: Command): Command {
  const { help } = verifyMessages();
  const verifyHelp = help.verify;
  const examples = ["'./stock' --send orders=events.jsonl", 'service.yaml --quick', 'service.yaml --replay 3c'];
  return program
    .command('verify')
    .summary(verifyHelp.about)
    .description(`${verifyHelp.about}\n\n${verifyHelp.details}`)
    .argument('<service>', verifyHelp.service)
    .allowExcessArguments()
    .option('--send <topic=file...>', verifyHelp.send)
    .option('--schema <topic=file...>', verifyHelp.schema)
    .option('--setup <path...>', verifyHelp.setup)
    .option('--postgres <local|url>', verifyHelp.postgres)
    .option('--kafka <host:port>', serveMessages().help.serve.kafka, parseAddress)
    .option('--recovery-timeout <duration>', verifyHelp.recoveryTimeout)
    .addOption(
      new Option('--budget <duration>', verifyHelp.budget).argParser(parseBudget).default(defaultBudget, '30m'),
    )
    .addOption(new Option('--stress <duration>', verifyHelp.stress).argParser(parseStress).conflicts('replay'))
    .hook('preAction', (command) => {
      if (command.getOptionValueSource('budget') === 'default')
        command.setOptionValue('budget', defaultBudget + (command.getOptionValue('stress') ?? 0));
    })
    .option('--workers <n>', verifyHelp.workers, (text) => parseInteger(text, [1, verifyLimits.workers]))
    .option('--shard <i/n>', verifyHelp.shard, parseShard)
    .addOption(new Option('--list', verifyHelp.list).conflicts(['format', 'reporter']))
    .addOption(new Option('--quick', verifyHelp.quick).conflicts(['failed', 'replay']))
    .addOption(new Option('--failed', verifyHelp.failed).conflicts(['replay', 'shard']))
    .addOption(new Option('--replay <ids>', verifyHelp.replay).argParser(parseIds).conflicts('shard'))
    .option('--verbose', verifyHelp.verbose)
    .option('--fresh', verifyHelp.fresh)
    .option('--strict', verifyHelp.strict)
    .option('--isolate', verifyHelp.isolate)
    .option('--no-isolate', verifyHelp.noIsolate)
    .addOption(keepWritesOption())
    .option('--yes', verifyHelp.yes)
    .addOption(new Option('--format <format>', verifyHelp.format).choices(['text', 'html']).default('text'))
    .option('--out <file>', cliMessages().help.shared.out)
    .option(
      '--reporter <name[:file]>',
      simulatorMessages().help.test.reporter(SUITE_REPORTERS.join(', ')),
      parseReporter,
    )
    .addOption(forceOption())
    .addOption(languageOption())
    .addHelpText('after', () =>
      ['', verifyHelp.examples, ...examples.map((args) => `  ${launchCommand()} verify ${args}`)].join('\n'),
    )
    .addHelpText('after', exitCodesHelp(help.exitCodes.verify));
}

function parseBudget(text: string): number {
  const milliseconds = parseDuration(text);
  if (milliseconds && milliseconds <= verifyLimits.budget) return milliseconds;
  throw new InvalidArgumentError(cliMessages().usage.duration(formatDuration(verifyLimits.budget)));
}

function parseStress(text: string): number {
  return text === '0' || parseDuration(text) === 0 ? 0 : parseBudget(text);
}

function parseIds(text: string, earlier: readonly string[] = []): string[] {
  const ids = text.split(/[\s,]+/).filter((id) => id !== '');
  return [...earlier, ...(ids.length > 0 ? ids : [text])];
}

function parseShard(text: string): NonNullable<VerifyFlags['shard']> {
  const indexSlashCount = /^(\d{1,9})\/(\d{1,9})$/;
  const [, indexText = '0', countText = '0'] = indexSlashCount.exec(text) ?? [];
  const index = Number(indexText);
  const count = Number(countText);
  if (index >= 1 && index <= count && count <= verifyLimits.shards) return { index, count };
  throw new InvalidArgumentError(cliMessages().usage.shard(verifyLimits.shards));
}
