// The services on which `explore --entry` is compared with `verify`, and the stored findings of `verify`.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { VerificationResult } from '../../../src/index.ts';

type Bug = VerificationResult['bugs'][number];

export interface Findings {
  /** The {@link hashSources} of the files that were verified. */
  readonly sources: string;
  readonly verdict: VerificationResult['verdict'];
  /** The confirmed bugs. Of the warnings, only a stall counts, because the search fails it. */
  readonly bugs: readonly Pick<Bug, 'code' | 'schedules'>[];
}

const servicesFolder = join(import.meta.dirname, 'services');
const sharedFolder = join(import.meta.dirname, 'shared');

export const serviceNames = readdirSync(servicesFolder).sort();

export function serviceFile(name: string, file: string): string {
  return join(servicesFolder, name, file);
}

export function findingsFile(name: string): string {
  return serviceFile(name, 'findings.json');
}

export function readFindings(name: string): Findings {
  return JSON.parse(readFileSync(findingsFile(name), 'utf8'));
}

/** Hashes the files that `verify` reads. It does not read the scenario, so editing that needs no new findings. */
export function hashSources(name: string): string {
  const own = ['index.cjs', 'schema.sql', 'service.yaml'].map((file) => serviceFile(name, file));
  const shared = readdirSync(sharedFolder)
    .sort()
    .map((file) => join(sharedFolder, file));
  const texts = [...own, ...shared].map((file) => readFileSync(file, 'utf8'));
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 16);
}
