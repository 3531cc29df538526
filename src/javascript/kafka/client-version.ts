import { readFileSync } from 'node:fs';
import { listCallerFiles } from '../call-stack.ts';
import { outsideSandbox } from '../sandbox/sandbox.ts';
import type { ObservedModule } from '../scope/observed-module.ts';
import { findManifest, isKafkajsFile, testedVersions } from './kafkajs-files.ts';

const checkedModules = new WeakSet<ObservedModule>();

/** Call it while a client sends its first request. Warns about a kafkajs whose files may not be where we expect them. */
export function checkClientVersion(module: ObservedModule): void {
  if (checkedModules.has(module)) return;
  checkedModules.add(module);
  const file = listCallerFiles().find((caller) => isKafkajsFile(caller, 'any'));
  const version = file && outsideSandbox(() => String(JSON.parse(readFileSync(findManifest(file), 'utf8')).version));
  if (testedVersions.some((tested) => version?.startsWith(`${tested}.`))) return;
  const client = version ? { en: `kafkajs ${version}`, ru: `kafkajs ${version}` } : otherClient;
  const tested = testedVersions.join(', ');
  module.warn({
    en: `${module.name} uses ${client.en}, but inbox-sim is tested only with kafkajs ${tested}. Faults may not reach its code.`,
    ru: `${module.name} использует ${client.ru}, а inbox-sim проверен только с kafkajs ${tested}. Сбои могут не дойти до его кода.`,
  });
}

const otherClient = { en: 'a bundled or unknown Kafka client', ru: 'неизвестный или вшитый в бандл клиент Kafka' };
