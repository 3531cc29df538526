import { setImmediate as nextTurn } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { isJavaNotice } from '../../../common/launch/environment.ts';
import type { RunningCommand } from '../../../common/launch/running-command.ts';
import { isolationMessages } from '../../../common/messages/isolation-messages.ts';
import { currentLanguage } from '../../../common/messages/language.ts';
import { UsageError } from '../../../common/model/errors.ts';
import type {
  DeliveredRecord,
  ExternalHandler,
  ProgramAnswer,
  ProgramFailure,
  RunningProgram,
  SqlHost,
} from '../../../common/model/external-handler.ts';
import { intendedAnswer } from '../../../common/model/intended-answer.ts';
import { serveWire } from '../../../servers/wire/postgres/wire-server.ts';
import { StatusLine } from '../../../terminal/interactive/status-line.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import { contractVariables, maskConnection, parseAnswer, serializeRecord } from './contract.ts';
import { getHandlerLauncher, type HandlerLauncher } from './handler-launcher.ts';
import { LineReader } from './line-reader.ts';
import { PassedVariables } from './passed-variables.ts';
import type { HandlerFlags } from './program-options.ts';
import { WatchedHost } from './watched-host.ts';

/** Creates an external handler that runs as a shell command. */
export function childProgram(command: string, flags: HandlerFlags & { readonly cwd?: string } = {}): ExternalHandler {
  const { cwd = process.cwd(), env = [] } = flags;
  const variables = new PassedVariables(env);
  return {
    command,
    language: currentLanguage(),
    ...(env.length > 0 && { createMask: (publicText) => variables.createRunMask(publicText) }),
    start: (host, deadLetter) => new RunningChild(host, { ...flags, command, cwd, variables, deadLetter }),
  };
}

interface ChildOptions extends HandlerFlags {
  readonly command: string;
  readonly cwd: string;
  readonly variables: PassedVariables;
  readonly deadLetter: string | undefined;
}

type Reply = ProgramAnswer | ProgramFailure;
type StreamName = 'stdout' | 'stderr';

const streamNames = ['stdout', 'stderr'] as const;
const { startMilliseconds, answerMilliseconds, logLines, rejectionMilliseconds, pausesAfterErrors } =
  limits.externalHandler;
const tickMilliseconds = 50;
const longestTickMilliseconds = 250;

class RunningChild implements RunningProgram {
  private readonly options: ChildOptions;
  readonly #host: WatchedHost;
  readonly #launched: Promise<void>;
  #server: { close(): Promise<void> } | null = null;
  #launcher: HandlerLauncher | null = null;
  #running: RunningCommand | null = null;
  #launchError: UsageError | null = null;
  /** The first line with an error that file protection may have caused. */
  #overlayError: string | null = null;
  #killFinished: Promise<void> | null = null;
  /** The streams are kept apart, because the order between two pipes differs from run to run. */
  readonly #logs: Record<StreamName, string[]> = { stdout: [], stderr: [] };
  readonly #readers: Partial<Record<StreamName, LineReader>> = {};
  /** False until the program connects or answers: it may still be compiling. */
  #hasStarted = false;
  #waitedMilliseconds = 0;
  #lastTick = 0;
  #errorCount = 0;
  /** A `rejected: TEXT` line, which counts as the answer unless another answer follows immediately. */
  #rejection: { readonly line: string; readonly timer: NodeJS.Timeout } | null = null;
  /** The output line to show as the likely cause if the current record gets no answer. */
  #suspectLine: string | null = null;
  #failure: ProgramFailure | null = null;
  #onReply: ((reply: Reply) => void) | null = null;

  constructor(host: SqlHost, options: ChildOptions) {
    this.options = options;
    this.#host = new WatchedHost(host, { onConnect: () => this.#markStarted(), onError: () => this.#allowRetry() });
    this.#launched = this.#launch().catch((error: Error) => {
      this.#launchError = new UsageError(simulatorMessages().programFlag.cannotLaunch(error.message));
      this.#fail({ kind: 'exited', code: null, signal: null });
    });
  }

  async handle(record: DeliveredRecord): Promise<Reply> {
    await this.#launched;
    const reply = this.#failure ?? (await this.#deliver(record));
    if (this.#launchError) throw this.#launchError;
    if (reply.kind === 'answer') return this.#checkAnswer(reply);
    return this.#killFinished ? reply : this.#explainFailure(reply);
  }

  /** An answer is parsed before it is masked, because a variable may hold any word. */
  #checkAnswer(answer: ProgramAnswer): ProgramAnswer {
    if (!answer.reason) return answer;
    if (this.#launcher?.launcher.files?.showsOverlayError(answer.reason)) this.#blameFileProtection();
    return { ...answer, reason: this.options.variables.maskOutput(answer.reason) };
  }

  /** Adds what isolation has kept from a program that could not start. */
  async #explainFailure(failure: ProgramFailure): Promise<ProgramFailure> {
    const { variables } = this.options;
    if (this.#overlayError !== null) this.#blameFileProtection();
    const masked = failure.kind === 'garbage' ? { ...failure, line: variables.maskOutput(failure.line) } : failure;
    if (this.#hasStarted) return masked;
    const blocked = await this.#launcher?.takeOutsideCalls();
    const missingVariable = variables.findMissing(this.log());
    return { ...masked, ...(blocked && { blocked }), ...(missingVariable && { missingVariable }) };
  }

  /** @throws UsageError, so that the run has no verdict. */
  #blameFileProtection(): never {
    const { overlayError, overlayLimits, overlayWayOut } = isolationMessages[currentLanguage()];
    if (this.#launcher) this.#launcher.unreportedOverlayError = null;
    throw new UsageError(`${overlayError}:\n  ${this.#overlayError}\n${overlayLimits}\n${overlayWayOut}`);
  }

  async #deliver(record: DeliveredRecord): Promise<Reply> {
    this.#suspectLine = null;
    this.#waitedMilliseconds = 0;
    this.#errorCount = 0;
    this.#lastTick = performance.now();
    const status = new StatusLine();
    const timer = setInterval(() => this.#tick(status), tickMilliseconds);
    const reply = await new Promise<Reply>((resolve) => {
      this.#onReply = (firstReply) => {
        this.#onReply = null;
        resolve(firstReply);
      };
      this.#running?.pipes?.stdin.write(serializeRecord(record));
    });
    clearInterval(timer);
    status.clear();
    // Read what the program wrote to standard error just before its answer.
    await nextTurn();
    return reply;
  }

  log(): readonly string[] {
    return streamNames.flatMap((name) =>
      [...this.#logs[name], this.#readers[name]?.partialLine ?? '']
        .filter((line) => line !== '')
        .slice(-logLines[name])
        .map((line) => this.options.variables.maskOutput(stripVTControlCharacters(line))),
    );
  }

  kill(): Promise<void> {
    this.#host.disconnect();
    void this.#running?.kill();
    this.#fail({ kind: 'exited', code: null, signal: 'SIGKILL' });
    this.#killFinished ??= this.#launched.then(async () => {
      await this.#running?.ended;
      await this.#server?.close();
    });
    return this.#killFinished;
  }

  async #launch(): Promise<void> {
    const { command, cwd, variables, deadLetter } = this.options;
    this.#launcher = await getHandlerLauncher(this.options);
    const { launcher } = this.#launcher;
    const server = await serveWire(this.#host, currentLanguage(), await launcher.listen(0));
    this.#server = server;
    if (this.#killFinished) return;
    const { port, user, password } = server;
    const connection = { port, user, password, database: this.#host.database };
    const running = launcher.start({
      command,
      cwd,
      env: { ...variables.values, ...contractVariables(connection, deadLetter) },
    });
    this.#running = running;
    const { pipes } = running;
    const mask = (line: string) => maskConnection(line.replaceAll(launcher.temporaryFolder, '$TMPDIR'), connection);
    for (const name of streamNames)
      if (pipes) this.#readers[name] = new LineReader(pipes[name], mask, (line) => this.#onLine(name, line));
    void running.ended.then((exit) => {
      if (!exit) return;
      if (!pipes) this.#logs.stderr.push(exit.status);
      for (const reader of Object.values(this.#readers)) this.#checkForOverlayError(reader.partialLine);
      this.#fail({ kind: 'exited', code: exit.code, signal: exit.signal });
    });
  }

  #checkForOverlayError(line: string): void {
    if (!this.#launcher?.launcher.files?.showsOverlayError(line)) return;
    this.#overlayError ??= this.options.variables.maskOutput(stripVTControlCharacters(line).trim());
    this.#launcher.unreportedOverlayError = this.#overlayError;
  }

  #onLine(stream: StreamName, line: string): void {
    if (isJavaNotice(line)) return;
    this.#checkForOverlayError(line);
    const answer = stream === 'stdout' ? parseAnswer(line, this.options.deadLetter !== undefined) : null;
    if (!answer) {
      this.#addToLog(stream, line);
      this.#updateSuspectLine(stream, line);
      return;
    }
    this.#markStarted();
    // A handler that does not know the `rejected` answer may log such a line before its real answer.
    clearTimeout(this.#rejection?.timer);
    if (this.#rejection) this.#addToLog(stream, this.#rejection.line);
    const reply = () => {
      this.#rejection = null;
      if (this.#onReply) this.#onReply(answer);
      else this.#fail({ kind: 'garbage', line });
    };
    // `setImmediate` lets the event loop read the pipe first, in case the simulator was too busy to read it in time.
    const replyUnlessAnswered = () =>
      setImmediate(() => {
        if (this.#rejection?.line === line) reply();
      });
    if (answer.outcome !== 'rejected') reply();
    else this.#rejection = { line, timer: setTimeout(replyUnlessAnswered, rejectionMilliseconds) };
  }

  #addToLog(stream: StreamName, line: string): void {
    if (line === '') return;
    const log = this.#logs[stream];
    log.push(line);
    if (log.length > logLines[stream]) log.shift();
  }

  /** A handler may back off before retrying, so its first few errors reset the timeout. */
  #allowRetry(): void {
    this.#errorCount++;
    if (this.#errorCount <= pausesAfterErrors) this.#waitedMilliseconds = 0;
  }

  /** A line on either stream that resembles an answer is a better clue than the first log line. */
  #updateSuspectLine(stream: StreamName, line: string): void {
    if (intendedAnswer(line) !== null) {
      this.#markStarted();
      this.#suspectLine = line;
    } else if (stream === 'stdout' && line !== '') this.#suspectLine ??= line;
  }

  #markStarted(): void {
    if (!this.#hasStarted) this.#waitedMilliseconds = 0;
    this.#hasStarted = true;
  }

  /**
   * Advances the timeout. Each tick is capped, so that the handler does not time out while inbox-sim is busy or
   * suspended.
   */
  #tick(status: StatusLine): void {
    const elapsed = Math.min(performance.now() - this.#lastTick, longestTickMilliseconds);
    this.#lastTick = performance.now();
    if (this.#host.isBusy) {
      status.clear();
      return;
    }
    this.#waitedMilliseconds += elapsed;
    const limit = this.options.programTimeout ?? (this.#hasStarted ? answerMilliseconds : startMilliseconds);
    const seconds = Math.round(this.#waitedMilliseconds / 1000);
    status.update(() =>
      simulatorMessages().programFlag.waiting(this.#hasStarted, `${seconds}s`, formatDuration(limit)),
    );
    if (this.#waitedMilliseconds < limit) return;
    this.#updateSuspectLine('stdout', this.#readers.stdout?.partialLine ?? '');
    const line = this.#suspectLine;
    this.#fail(line === null ? { kind: 'silent', milliseconds: limit } : { kind: 'garbage', line });
  }

  #fail(failure: ProgramFailure): void {
    this.#failure ??= failure;
    this.#onReply?.(this.#failure);
  }
}
