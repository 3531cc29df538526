// A handler starts hundreds of times, so all handlers of one command share a launcher. They keep one view of the
// files until the command ends, and so a build runs once.

import { resolve } from 'node:path';
import { CannotIsolate } from '../../../common/launch/isolation/programs.ts';
import { Launcher } from '../../../common/launch/launcher.ts';
import { findNamedPaths } from '../../../common/launch/named-paths.ts';
import { openRunFolder, type RunFolder } from '../../../common/launch/run-folder.ts';
import { formatPaths } from '../../../common/launch/shown-paths.ts';
import { describeTargets, isolationMessages } from '../../../common/messages/isolation-messages.ts';
import { currentLanguage } from '../../../common/messages/language.ts';
import { mergeOutsideCalls, type OutsideCalls } from '../../../common/model/outside-calls.ts';
import { onCommandEnd } from '../../../terminal/command-end.ts';
import { clearLine } from '../../../terminal/interactive/pager.ts';
import { hasStatusLine } from '../../../terminal/interactive/status-line.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import type { PassedVariables } from './passed-variables.ts';

export interface HandlerLaunchOptions {
  /** False with `--no-isolate`. */
  readonly isolate?: boolean | undefined;
  readonly keepWrites?: readonly string[] | undefined;
  readonly cwd: string;
  readonly variables: PassedVariables;
  readonly command: string;
  /** The commands of all handlers, if there may be several. */
  readonly program?: readonly string[] | undefined;
}

let current: Promise<HandlerLauncher> | null = null;

/** Opens the launcher with the options of the first handler. */
export function getHandlerLauncher(options: HandlerLaunchOptions): Promise<HandlerLauncher> {
  if (!current) onCommandEnd(closeHandlerLauncher);
  current ??= HandlerLauncher.open(options);
  return current;
}

/** Kills the handlers, and says what isolation prevented. The next handler sees the real files as they are then. */
export async function closeHandlerLauncher(): Promise<void> {
  const closing = current;
  current = null;
  // The handler that opened it has reported the error.
  await (await closing?.catch(() => null))?.close();
}

export class HandlerLauncher {
  readonly launcher: Launcher;
  readonly #run: RunFolder;
  readonly #variables: PassedVariables;
  #hasReportedCalls = false;
  /** A line with an error that file protection may have caused, unless a failure has reported one. */
  unreportedOverlayError: string | null = null;

  private constructor(launcher: Launcher, run: RunFolder, variables: PassedVariables) {
    this.#variables = variables;
    this.launcher = launcher;
    this.#run = run;
  }

  static async open(handler: HandlerLaunchOptions): Promise<HandlerLauncher> {
    const { isolate = true, keepWrites = [], cwd, command, program: commands = [command] } = handler;
    const folders = commands.flatMap((text) => findNamedPaths(text, cwd).folders);
    const run = openRunFolder();
    const options = { run, name: 'handler', userEnv: process.env };
    const files = { folders, keptPaths: keepWrites.map((path) => resolve(path)), commands };
    const launcher = await Launcher.openTested({ ...options, isolation: isolate ? files : null }, cwd).catch(
      (error: unknown) => {
        if (!(error instanceof CannotIsolate)) throw error;
        printNote(simulatorMessages().programFlag.notIsolated);
        return Launcher.open({ ...options, isolation: null });
      },
    );
    const unprotected = launcher.files?.unprotected ?? [];
    if (unprotected.length > 0) printNote(isolationMessages[currentLanguage()].unprotected(formatPaths(unprotected)));
    return new HandlerLauncher(launcher, run, handler.variables);
  }

  /** Returns what the handlers have tried to reach so far, if anything. The caller must report it. */
  async takeOutsideCalls(): Promise<OutsideCalls | null> {
    const attempts = await this.launcher.readAttempts();
    if (!attempts) return null;
    const { unrouted, refused } = attempts;
    const hosts = attempts.hosts.map((host) => this.#variables.maskOutput(host));
    const calls = mergeOutsideCalls(null, { hosts, hasRemoteAddress: unrouted > 0, hasLocalPort: refused > 0 });
    this.#hasReportedCalls ||= calls !== null;
    return calls;
  }

  async close(): Promise<void> {
    const texts = simulatorMessages().programFlag;
    const { files } = this.launcher;
    const calls = this.#hasReportedCalls ? null : await this.takeOutsideCalls();
    if (calls) printNote(texts.blocked(describeTargets(calls, isolationMessages[currentLanguage()])));
    const changedPaths = files?.listChangedPaths() ?? [];
    if (changedPaths.length > 0) printNote(texts.discarded(this.#variables.maskOutput(formatPaths(changedPaths))));
    if (this.unreportedOverlayError)
      printNote(isolationMessages[currentLanguage()].survivedOverlayError(this.unreportedOverlayError));
    files?.savePythonCaches();
    await this.launcher.close();
    await this.#run.reaper.close();
  }
}

/** The command may be showing its progress. */
function printNote(text: string): void {
  if (hasStatusLine()) process.stderr.write(clearLine);
  writeStderr(`${text}\n`);
}
