import type { Invocation, ReportSubject } from '../../../output/report/verify/view.js';
import { addressText } from '../../../servers/wire/kafka/forward/broker-socket.js';
import type { Service } from '../../../verify/service-file/service.js';
import { flagArguments, pathArgument, suggestCommand } from '../../suggest-command.js';
import type { VerifyFlags } from './verify-flags.js';

export function toInvocation(target: string, { send = [], setup = [] }: VerifyFlags): Invocation {
  return { target, send, setup };
}

/**
 * Builds a command that repeats this verification. It omits `--yes`, because a command from a CI log may be pasted on a
 * machine with real data.
 */
export function verifyCommand({ target, send, setup }: Invocation, flags: VerifyFlags, replay?: string): string {
  const args = [
    'verify',
    pathArgument(target),
    ...setup.flatMap((path) => flagArguments({ setup: path })),
    ...send.flatMap((each) => flagArguments({ send: each })),
    ...(flags.isolate ? ['--isolate'] : []),
    ...flagArguments({
      kafka: flags.kafka && addressText(flags.kafka),
      'recovery-timeout': flags.recoveryTimeout,
      replay,
    }),
  ];
  return suggestCommand(args.join(' '), { postgres: flags.postgres, lang: flags.lang });
}

export function createReportSubject(service: Service, invocation: Invocation, flags: VerifyFlags): ReportSubject {
  return {
    service,
    invocation,
    replay: flags.replay ?? null,
    part: flags.quick ? 'quick' : flags.failed ? 'failed' : null,
    isVerbose: flags.verbose ?? false,
    shard: flags.shard ?? null,
    budget: flags.budget,
    isStrict: flags.strict ?? false,
    hasRealKafka: flags.kafka !== undefined,
    verifyCommand: (changed, replay) => verifyCommand(changed, flags, replay),
    lessonCommand: (lesson) => suggestCommand(`run ${lesson}`, { lang: flags.lang }),
  };
}
