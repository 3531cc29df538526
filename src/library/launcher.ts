// How the user's shell starts inbox-sim. Keep the imports light: the help needs this file.

import { existsSync, realpathSync } from 'node:fs';
import { basename, relative, sep } from 'node:path';
import { platform } from '#platform';
import { quoteArgument } from '../common/text/shell.js';
import { findOnPath, withCmdShim } from './path-lookup.js';

const name = 'inbox-sim';
const ownScript = platform.files.packagePath('bin/inbox-sim.js');

/** Each package manager's commands for running an installed dependency and a package fetched on demand. */
const packageRunners = new Map([
  ['npm', ['npx', 'npx']],
  ['pnpm', ['pnpm exec', 'pnpm dlx']],
  ['yarn', ['yarn', 'yarn dlx']],
  ['bun', ['bunx', 'bunx']],
]);

/** Returns the command prefix that starts this installation. `script` is the path that it was started with. */
export function launcher(env = process.env, script = process.argv[1] ?? ''): string {
  // Check for a package manager first, because it extends PATH only for the commands that it runs.
  const runners = packageRunners.get(env.npm_config_user_agent?.split('/')[0] ?? '');
  if (runners) return withCmdShim(`${runners[/[/\\]dlx[-/\\]/.test(script) ? 1 : 0]} ${name}`, env);
  if (!isOwnScript(script) || isOnPath(env)) return withCmdShim(name, env);
  const fromHere = relative('.', script);
  const path = fromHere.length < script.length ? fromHere : script;
  const word = quoteArgument(path.includes(sep) && !path.startsWith('-') ? path : `.${sep}${path}`);
  return basename(script) === name ? word : `node ${word}`;
}

/** Rewrites the commands in a message to start inbox-sim the way the user did. Quoted scenario lines are unchanged. */
export function withLauncher(text: string): string {
  const command = /(?<=: )inbox-sim(?= (?:run|explain|new|check|--help) )|(?<=")inbox-sim(?= (?:list|explain)")/g;
  return text.replace(/^(?! *\d* \|).*/gm, (line) => line.replace(command, () => launcher()));
}

function isOwnScript(path: string): boolean {
  return existsSync(path) && realpathSync(path) === realpathSync(ownScript);
}

/**
 * Whether `inbox-sim` on PATH starts this installation. A symlink must resolve to it, while a wrapper script from pnpm
 * or a version manager is trusted.
 */
function isOnPath(env: NodeJS.ProcessEnv): boolean {
  const found = findOnPath(name, env);
  return found !== undefined && (isOwnScript(found) || basename(realpathSync(found)) !== basename(ownScript));
}
