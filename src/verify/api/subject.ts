import { addressText } from '../../servers/wire/kafka/forward/broker-socket.ts';
import { flagArguments, pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import type { Invocation, ReportSubject } from '../report/view.ts';
import type { Service } from '../service-file/service.ts';
import type { VerifySettings } from './settings.ts';

export function toInvocation(target: string, { send = [], schema = [], setup = [] }: VerifySettings): Invocation {
  return { target, send, setup, ...(schema.length > 0 && { schema }) };
}

/**
 * Builds a command that repeats this verification. It omits `--yes`, because a command from a CI log may be pasted on a
 * machine with real data.
 */
export function verifyCommand(
  { target, send, schema = [], setup }: Invocation,
  settings: VerifySettings,
  replay?: string,
): string {
  const args = [
    'verify',
    pathArgument(target),
    ...setup.flatMap((path) => flagArguments({ setup: path })),
    ...send.flatMap((input) => flagArguments({ send: input })),
    ...schema.flatMap((pair) => flagArguments({ schema: pair })),
    ...(settings.isolate ? ['--isolate'] : []),
    ...flagArguments({
      kafka: settings.kafka && addressText(settings.kafka),
      'recovery-timeout': settings.recoveryTimeout,
      replay,
    }),
  ];
  const { keepWrites, isolate, postgres, lang } = settings;
  return suggestCommand(args.join(' '), { keepWrites, isolate, postgres, lang });
}

export function createReportSubject(
  service: Service,
  invocation: Invocation,
  settings: VerifySettings,
  whyNotIsolated?: string,
): ReportSubject {
  let part: 'quick' | 'failed' | null = null;
  if (settings.quick) part = 'quick';
  else if (settings.failed) part = 'failed';
  return {
    service,
    invocation,
    replay: settings.replay ?? null,
    part,
    isVerbose: settings.verbose ?? false,
    shard: settings.shard ?? null,
    budget: settings.budget,
    isStrict: settings.strict ?? false,
    whyNotIsolated,
    hasRealKafka: settings.kafka !== undefined,
    verifyCommand: (otherInvocation, replay) => verifyCommand(otherInvocation, settings, replay),
    lessonCommand: (lesson) => suggestCommand(`run ${lesson}`, { lang: settings.lang }),
  };
}
