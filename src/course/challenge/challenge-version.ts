// The version of a challenge: a hash of everything in it that can affect a verdict. It is computed from the YAML, not
// from the loaded scenario, so that it stays the same in later releases.

import { platform } from '#platform';
import { filesToAttach } from '../../simulator/load/attached-files.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { normalizeSql, normalizeYaml } from '../../simulator/scenario/graded-content.ts';

const versionLength = 12;

export function computeChallengeVersion({ file, scenario }: LoadedScenario): string {
  const { includes = [], databases, branches } = scenario;
  const attached = Object.entries(file.attached ?? filesToAttach(file));
  const includedTexts = includes.flatMap((name) => attached.find(([path]) => isSamePath(path, name))?.[1] ?? []);
  const documents = [file.text, ...includedTexts].map(normalizeYaml);
  const schemaFiles = [...databases, ...branches.flatMap((branch) => branch.databases ?? [])].flatMap(({ schema }) =>
    schema.kind === 'custom' && schema.from !== null ? normalizeSql(schema.sql, false) : [],
  );
  const content = [documents, schemaFiles];
  return platform.sha256(JSON.stringify(content)).slice(0, versionLength);
}

function isSamePath(attachedPath: string, name: string): boolean {
  return attachedPath === name.replace(/(?<=^|\/)(?:\.?\/)+/g, '');
}
