import { readFileSync } from 'node:fs';
import { platform } from '#platform';
import { cliMessages } from './messages/cli-messages.ts';

export function version(): string {
  const manifest = readFileSync(platform.files.packagePath('package.json'), 'utf8');
  return (JSON.parse(manifest) as { version: string }).version;
}

/** The message for an internal error, with the versions that a bug report needs. */
export function bugText(error: unknown): string {
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return cliMessages().bug(message, `inbox-sim ${version()}, Node ${process.versions.node}, ${process.platform}`);
}
