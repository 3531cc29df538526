import { platform } from '#platform';
import {
  arrayCheck,
  checkBoolean,
  checkOptions,
  checkPostgres,
  checkSignal,
  integerCheck,
  isFileUrl,
  type OptionChecks,
  shapeCheck,
  stringCheck,
} from '../../common/api/arguments.ts';
import { formatDuration } from '../../common/base/time.ts';
import { parseHostAndPort } from '../../servers/wire/address.ts';
import { serviceLimits } from '../service-file/limits.ts';
import { defaultBudget, type VerifySettings, verifyLimits } from './settings.ts';
import type { VerifyOptions } from './verification-types.ts';

const yamlExtension = /\.ya?ml$/i;
const singleWord = /^[^\s,]+$/;

const checkPath = stringCheck('the path or file: URL of a .yaml or .yml file', (path) => yamlExtension.test(path));

const checks: OptionChecks<VerifyOptions> = {
  postgres: checkPostgres,
  kafka: stringCheck('a string of the form "host:port"', (text) => parseHostAndPort(text) !== null),
  quick: checkBoolean,
  replay: arrayCheck(
    'an array such as ["1a", "race"]',
    stringCheck('one schedule id or kind', (id) => singleWord.test(id)),
  ),
  shard: shapeCheck({ index: integerCheck(1, verifyLimits.shards), count: integerCheck(1, verifyLimits.shards) }),
  budget: shapeCheck({ milliseconds: integerCheck(1, verifyLimits.budget) }),
  stress: shapeCheck({ milliseconds: integerCheck(0, verifyLimits.budget) }),
  recoveryTimeout: integerCheck(1, serviceLimits.waitMilliseconds, 'milliseconds'),
  workers: integerCheck(1, verifyLimits.workers),
  fresh: checkBoolean,
  strict: checkBoolean,
  isolate: checkBoolean,
  allowDataRisks: checkBoolean,
  signal: checkSignal,
};

/** @throws TypeError, RangeError */
export function toServicePath(serviceFile: string | URL): string {
  const path = isFileUrl(serviceFile) ? platform.files.urlToPath(serviceFile) : serviceFile;
  checkPath(path, 'serviceFile');
  return path;
}

/** @throws TypeError, RangeError */
export function toSettings(options: VerifyOptions): VerifySettings {
  checkOptions(options, checks);
  const { kafka, quick, replay, shard, budget, stress, recoveryTimeout, isolate } = options;
  if (shard) {
    const checkIndex = integerCheck(1, shard.count);
    checkIndex(shard.index, 'shard.index');
  }
  if (replay?.length === 0) throw new RangeError('replay must name at least one schedule; omit it to run all of them');
  if (replay && (quick || shard)) throw new TypeError(`replay cannot be used with ${quick ? 'quick' : 'shard'}`);
  if (replay && stress) throw new TypeError('replay cannot be used with stress');
  const stressMilliseconds = stress?.milliseconds ?? 0;
  return {
    ...options,
    kafka: parseHostAndPort(kafka ?? '') ?? undefined,
    budget: budget?.milliseconds ?? defaultBudget + stressMilliseconds,
    stress: stress?.milliseconds,
    recoveryTimeout: recoveryTimeout === undefined ? undefined : formatDuration(recoveryTimeout),
    isolate,
  };
}
