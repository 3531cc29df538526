import { type SecretMask, Secrets } from '../../common/launch/secrets.ts';
import type { TextReport } from '../report/text-report.ts';
import { listSavedTokens } from '../service-file/saved-tokens.ts';
import type { Service } from '../service-file/service.ts';

/**
 * These keys hold our enum values, which reports use for lookups. A password such as `postgres` must not alter
 * `no-postgres`.
 */
const enumKeys = /^(?:kind|name|how|what|why|fault|event|reason|stoppedBy|server|way|trouble|connectedTo)$/;

const envReference = /\$\{\s*env\.([\w-]+)\s*\}/g;
const shortSetting = /^(?:[a-z]{1,7}|[A-Z]{1,7}|\d{1,7})$/;

/** Masks the values of the service file's variables and env files, and the tokens saved up to the time of each call. */
export function createSecretMask(service: Service, userEnv = process.env): SecretMask {
  const { env, files, processes, helpers, stubs, input, setup } = service;
  const templates = JSON.stringify([
    env,
    files,
    processes,
    helpers,
    stubs,
    input,
    setup.filter(({ kind }) => kind === 'run'),
  ]);
  const secrets = new Secrets(enumKeys);
  for (const [name, value] of listEnvFileSecrets(service)) secrets.add(value, `\${${name}}`);
  for (const [, name = ''] of templates.matchAll(envReference)) secrets.add(userEnv[name] ?? '', `\${env.${name}}`);
  return (data) => {
    for (const { name, token } of listSavedTokens(input)) secrets.add(token, `\${saved.${name}}`);
    return secrets.mask(data);
  };
}

/**
 * An env file also holds ordinary settings, such as `error` or a topic name. Masking them would garble the report, and
 * its `known` entries would not match.
 */
function listEnvFileSecrets({
  envFileValues,
  topics,
  input,
  setup,
  known,
  processes,
  stubs,
}: Service): [string, string][] {
  if (!envFileValues) return [];
  const scripts = setup.flatMap((step) => (step.kind === 'sql' ? step.files : []));
  const publicNames = new Set([
    ...[...topics, ...processes, ...stubs].map(({ name }) => name),
    ...input.flatMap((item) => ('topic' in item ? item.topic : [])),
    ...known.flatMap((bug) => [...bug.in, ...(bug.origin ?? [])]).flatMap((sink) => sink.split('/')),
    ...scripts.flatMap(({ text }) => text.replace(/--.*|'[^']*'/g, '').match(/\w+/g) ?? []),
  ]);
  return [...envFileValues].filter(([, value]) => !shortSetting.test(value) && !publicNames.has(value));
}

/** Masks the arguments of every method, so that a newly added report method cannot leak secrets. */
export function withSecretsMasked(report: TextReport, mask: SecretMask): TextReport {
  return new Proxy(report, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function' ? (...args: unknown[]) => member.apply(target, mask(args)) : member;
    },
  });
}
