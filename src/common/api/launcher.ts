// How the user's shell starts inbox-sim. Keep the imports light: the help needs this file.

import { existsSync, realpathSync } from 'node:fs';
import { basename, relative, sep } from 'node:path';
import { platform } from '#platform';
import { quoteArgument } from '../text/shell.ts';
import { findOnPath, withCmdShim } from './path-lookup.ts';

const commandName = 'inbox-sim';
const ownScript = platform.files.packagePath('bin/inbox-sim.js');

/** Each package manager's commands for running an installed dependency and a package fetched on demand. */
const packageRunners = new Map([
  ['npm', { installed: 'npx', onDemand: 'npx' }],
  ['pnpm', { installed: 'pnpm exec', onDemand: 'pnpm dlx' }],
  ['yarn', { installed: 'yarn', onDemand: 'yarn dlx' }],
  ['bun', { installed: 'bunx', onDemand: 'bunx' }],
]);

const dlxCacheFolder = /[/\\]dlx[-/\\]/;
/** Our name in a suggested command, which follows a colon or is in quotes. */
const suggestedCommandName =
  /(?<=: )inbox-sim(?= (?:run|explain|new|check|--help) )|(?<=")inbox-sim(?= (?:list|explain)")/g;
/** A line that does not start with a code frame's gutter, such as `12 |`. */
const lineOutsideCodeFrame = /^(?! *\d* \|).*/gm;

/** Returns the command prefix that starts this installation. `script` is the path that it was started with. */
export function launchCommand(env = process.env, script = process.argv[1] ?? ''): string {
  // Check for a package manager first, because it extends PATH only for the commands that it runs.
  const packageManager = env.npm_config_user_agent?.split('/')[0] ?? '';
  const runners = packageRunners.get(packageManager);
  if (runners) {
    const runner = dlxCacheFolder.test(script) ? runners.onDemand : runners.installed;
    return withCmdShim(`${runner} ${commandName}`, env);
  }
  if (!isOwnScript(script) || isOnPath(env)) return withCmdShim(commandName, env);
  const relativePath = relative('.', script);
  const path = relativePath.length < script.length ? relativePath : script;
  const looksLikePath = path.includes(sep) && !path.startsWith('-');
  const quotedPath = quoteArgument(looksLikePath ? path : `.${sep}${path}`);
  return basename(script) === commandName ? quotedPath : `node ${quotedPath}`;
}

/** Rewrites the commands in a message to start inbox-sim the way the user did. Quoted scenario lines are unchanged. */
export function withLauncher(text: string): string {
  return text.replace(lineOutsideCodeFrame, (line) => line.replace(suggestedCommandName, () => launchCommand()));
}

function isOwnScript(path: string): boolean {
  return existsSync(path) && realpathSync(path) === realpathSync(ownScript);
}

/**
 * Whether `inbox-sim` on PATH starts this installation. A symlink must resolve to it, while a wrapper script from pnpm
 * or a version manager is trusted.
 */
function isOnPath(env: NodeJS.ProcessEnv): boolean {
  const pathEntry = findOnPath(commandName, env);
  if (pathEntry === undefined) return false;
  if (isOwnScript(pathEntry)) return true;
  const isWrapperScript = basename(realpathSync(pathEntry)) !== basename(ownScript);
  return isWrapperScript;
}
