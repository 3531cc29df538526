import type { Invocation, Subject } from '../../../output/report/verify/view.js';
import { addressText } from '../../../servers/wire/kafka/forward/broker-socket.js';
import type { Service } from '../../../verify/service-file/service.js';
import { advisedCommand, flagWords, pathWord } from '../../advised-command.js';
import type { VerifyFlags } from './verify-flags.js';

export function invocationOf(target: string, { send = [], setup = [] }: VerifyFlags): Invocation {
  return { target, send, setup };
}

/**
 * Builds a command that repeats this verification. It omits `--yes`, because a command from a CI log may be pasted on a
 * machine with real data.
 */
export function verifyCommand({ target, send, setup }: Invocation, flags: VerifyFlags, replay?: string): string {
  const args = [
    'verify',
    pathWord(target),
    ...setup.flatMap((path) => flagWords({ setup: path })),
    ...send.flatMap((each) => flagWords({ send: each })),
    ...(flags.isolate ? ['--isolate'] : []),
    ...flagWords({ kafka: flags.kafka && addressText(flags.kafka), 'recovery-timeout': flags.recoveryTimeout, replay }),
  ];
  return advisedCommand(args.join(' '), { postgres: flags.postgres, lang: flags.lang });
}

export function subjectOf(service: Service, given: Invocation, flags: VerifyFlags): Subject {
  return {
    service,
    given,
    replay: flags.replay ?? null,
    part: flags.quick ? 'quick' : flags.failed ? 'failed' : null,
    isVerbose: flags.verbose ?? false,
    shard: flags.shard ?? null,
    budget: flags.budget,
    isStrict: flags.strict ?? false,
    hasRealKafka: flags.kafka !== undefined,
    verifyCommand: (changed, replay) => verifyCommand(changed, flags, replay),
    lessonCommand: (lesson) => advisedCommand(`run ${lesson}`, { lang: flags.lang }),
  };
}
