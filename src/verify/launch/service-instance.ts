import { mkdirSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { assertDefined, Bug } from '../../common/base/assert.ts';
import type { FileView } from '../../common/launch/isolation/file-view.ts';
import { Launcher, type LauncherOptions } from '../../common/launch/launcher.ts';
import type { RunningCommand } from '../../common/launch/running-command.ts';
import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import { loadCertificates } from '../../servers/wire/tls/authority.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Command, Service } from '../service-file/service.ts';
import { canFill, escapeTemplate, fillCommand, fillTemplate, type Lookup, TLS_CA } from '../service-file/template.ts';
import { type Addresses, addressValues, valueFor } from './addresses.ts';
import { bridge } from './bridge.ts';
import { buildVariables } from './environment.ts';
import { listFilesToProtect, requireProtection, throwAsSetupError } from './isolation.ts';
import { readOutput } from './output-file.ts';
import { type PortPool, type ReservedPort, requireFreePort } from './ports.ts';
import { planRoutes } from './routes.ts';
import { cleanLine, ServiceLog } from './service-log.ts';

export interface InstanceListener {
  /** Called when a process exited on its own and its children are gone. `status` is like `exit 1` or `SIGSEGV`. */
  onExit(process: string, status: string): void;
  /** Called when a command prints an error that file protection may have caused. */
  onOverlayError?(line: string): void;
}

/** The resources that the service launcher provides to each instance. */
export interface InstanceResources extends Omit<LauncherOptions, 'isolation'> {
  readonly pool: PortPool;
  onClosed(): void;
}

/** The process name used for setup commands. Real process names are never empty. */
const setupName = '';
const setupLogLines = 20;
/** How much of a helper's or an input command's output is searched for the reason of its failure. */
const failureOutputBytes = 16 * 1024;

/** One instance of a service: its ports, files, processes and log. */
export class ServiceInstance {
  readonly #service: Service;
  readonly #listener: InstanceListener;
  readonly #resources: InstanceResources;
  readonly #ports = new Map<string, number>();
  readonly #reservedPorts: ReservedPort[] = [];
  readonly #runningCommands = new Map<string, RunningCommand>();
  /** The running helpers and input commands. */
  readonly #auxiliaryCommands = new Set<RunningCommand>();
  readonly #log = new ServiceLog((line) => this.#checkLine(line));
  readonly #bridgeClosers: (() => void)[] = [];
  #templateValues = new Map<string, string>();
  #auxiliaryCount = 0;
  #openLauncher: Launcher | null = null;
  /** The refused connections that may have been between the service's own processes. Null until that is known. */
  #ignoredRejections: number | null;
  #prepared: Promise<unknown> = Promise.resolve();
  #closed: Promise<void> | null = null;

  constructor(service: Service, listener: InstanceListener, resources: InstanceResources) {
    this.#service = service;
    this.#listener = listener;
    this.#resources = resources;
    this.#ignoredRejections = service.processes.length + service.helpers.length === 1 ? 0 : null;
  }

  /** The service launcher calls this once. */
  prepare(addresses: Addresses, first?: ServiceInstance): Promise<void> {
    const prepared = this.#prepare(addresses, first).catch(throwAsSetupError);
    this.#prepared = prepared.catch(() => {});
    return prepared;
  }

  async #prepare(servers: Addresses, first: ServiceInstance | undefined): Promise<void> {
    const { processes, helpers, files, folder, isolate, needsCaFile } = this.#service;
    const chooseFiles = () => (first ? first.#launcher : listFilesToProtect(this.#service));
    this.#openLauncher = await Launcher.open({ ...this.#resources, isolation: isolate ? chooseFiles() : null });
    requireProtection(this.#launcher, this.#service);
    const addresses = isolate ? await this.#openBridges(servers) : servers;
    for (const { name, port } of [...processes, ...helpers]) {
      const sharedPort = servers.helpers?.[name]?.port;
      if (sharedPort === undefined && port !== null && !isolate) await requireFreePort(port);
      this.#ports.set(name, sharedPort ?? port ?? (await this.#reservePort()));
    }
    const filesFolder = join(this.#launcher.folder, 'files');
    this.#templateValues = addressValues(addresses, this.#ports, this.#service)
      .set('files', filesFolder)
      .set('folder', folder);
    mkdirSync(filesFolder);
    if (needsCaFile) {
      const caFile = join(this.#launcher.folder, 'ca.pem');
      writeFileSync(caFile, (await loadCertificates()).ca);
      this.#templateValues.set(TLS_CA, caFile);
    }
    // The loader allows `${port}` in a file only if there is one process.
    const lookup = this.#lookup(this.portOf(assertDefined(processes[0], 'process').name));
    for (const { path, text } of files) {
      mkdirSync(dirname(join(filesFolder, path)), { recursive: true });
      const mode = text.startsWith('#!') ? 0o700 : 0o600;
      writeFileSync(join(filesFolder, path), fillTemplate(text, lookup), { mode });
    }
    const prefixOf = (name: string) => (name === setupName || processes.length === 1 ? '' : `${name}: `);
    await this.#log.open(
      [setupName, ...processes.map(({ name }) => name)].map((name) => ({
        path: this.#pipePath(name),
        prefix: prefixOf(name),
      })),
    );
  }

  /** Returns the server addresses as an isolated instance sees them. */
  async #openBridges(servers: Addresses): Promise<Addresses> {
    const { routes, inside } = planRoutes(this.#service, servers);
    for (const [port, target] of routes) this.#bridgeClosers.push(bridge(await this.#launcher.listen(port), target));
    return inside;
  }

  get #launcher(): Launcher {
    return assertDefined(this.#openLauncher, 'launcher');
  }

  /** Null without isolation. */
  get files(): FileView | null {
    return this.#openLauncher?.files ?? null;
  }

  /**
   * Runs a setup command. Rejects with the signal's reason if it is aborted.
   * @throws CannotVerify if the command fails.
   */
  async runSetup(step: Command, signal: AbortSignal): Promise<void> {
    const port = await this.#reservePort();
    signal.throwIfAborted();
    const running = this.#run(setupName, step, port);
    const kill = () => void running?.kill();
    signal.addEventListener('abort', kill);
    const status = (await running?.ended)?.status;
    signal.removeEventListener('abort', kill);
    signal.throwIfAborted();
    if (status === 'exit 0') return;
    throw new CannotVerify(
      { kind: 'setup-failed', step: step.run, detail: status ?? 'SIGKILL' },
      this.log(setupLogLines),
    );
  }

  /** Starts a process. Does nothing after {@link close}, because a restart may race with it. */
  start(name: string): void {
    const process = assertDefined(
      this.#service.processes.find((candidate) => candidate.name === name),
      `process ${name}`,
    );
    void this.#run(name, process, this.portOf(name))?.ended.then((exit) => {
      if (exit) this.#listener.onExit(name, exit.status);
    });
  }

  /**
   * Starts a helper or an input command, which survives service restarts and is killed by {@link close}. `values`
   * supplies additional template values. Output goes to the returned `output` file. With `separatesStdout`, stdout goes
   * to that path plus `.out`.
   */
  runAuxiliary(step: Command, port: number, values: Lookup, { separatesStdout = false } = {}) {
    if (this.#closed) return null;
    const output = join(this.#launcher.folder, `beside-${++this.#auxiliaryCount}`);
    const instanceLookup = this.#lookup(port, step.database);
    const lookup: Lookup = (name) =>
      values(name) ?? instanceLookup(name.startsWith('kafka.') ? `client.${name}` : name);
    const run = separatesStdout ? `exec >"$INBOX_SIM_OUTPUT"; ${step.run}` : step.run;
    const env = { ...step.env, ...(separatesStdout && { INBOX_SIM_OUTPUT: escapeTemplate(`${output}.out`) }) };
    const running = this.#spawn({ ...step, run, env }, lookup, output);
    this.#auxiliaryCommands.add(running);
    void running.ended.then((exit) => {
      this.#auxiliaryCommands.delete(running);
      if (!exit || exit.code === 0) return;
      const text = [output, `${output}.out`].map((path) => readOutput(path, 'end', failureOutputBytes)).join('\n');
      for (const line of text.split('\n')) this.#checkLine(line);
    });
    return { running, output };
  }

  /** True until `onExit` is called, or until {@link kill} or {@link stop} has finished. */
  isRunning(name: string): boolean {
    return this.#runningCommands.has(name);
  }

  portOf(name: string): number {
    return assertDefined(this.#ports.get(name), `port of ${name}`);
  }

  /**
   * Opens a connection to a process. Returns null if it is not listening.
   * @throws CannotVerify
   */
  async connect(name: string): Promise<Socket | null> {
    if (this.#closed) return null;
    return this.#launcher.connect(this.portOf(name)).catch(throwAsSetupError);
  }

  /** Returns the process that has a connection from this port, as a test server sees it. Unknown without `/proc`. */
  processAt(clientPort: number): string | undefined {
    return [...this.#runningCommands].find(([, running]) => running.ownsPort(clientPort))?.[0];
  }

  /** Call this once all processes are ready. Until then, they may refuse each other's connections. */
  async markReady(): Promise<void> {
    this.#ignoredRejections ??= (await this.#launcher.readAttempts())?.refused ?? null;
  }

  /** Returns null without isolation. */
  async readOutsideCalls(): Promise<OutsideCalls | null> {
    const attempts = await this.#launcher.readAttempts();
    if (!attempts) return null;
    const { hosts, unrouted, refused } = attempts;
    const hasLocalPort = this.#ignoredRejections !== null && refused > Math.max(0, this.#ignoredRejections);
    return { hosts, hasRemoteAddress: unrouted > 0, hasLocalPort };
  }

  /** Returns the CPU time used by the running processes, in milliseconds. */
  processorTime(): number {
    return [...this.#runningCommands.values()].reduce((sum, running) => sum + running.processorTime(), 0);
  }

  residentBytes(): number {
    return [...this.#runningCommands.values(), ...this.#auxiliaryCommands].reduce(
      (sum, running) => sum + running.residentBytes(),
      0,
    );
  }

  isSuspended(): boolean {
    return [...this.#runningCommands.values()].some((running) => running.isSuspended());
  }

  isRunnable(): boolean {
    return [...this.#runningCommands.values()].some((running) => running.isRunnable());
  }

  freeze(processName?: string): void {
    for (const [name, running] of this.#runningCommands)
      if (processName === undefined || processName === name) running.signal('SIGSTOP');
  }

  thaw(): void {
    for (const running of this.#runningCommands.values()) running.signal('SIGCONT');
  }

  /** Sends SIGKILL synchronously, and resolves when the ports are free again. */
  async kill(processName?: string): Promise<void> {
    const targets = [...this.#runningCommands].filter(([name]) => processName === undefined || processName === name);
    await Promise.all(targets.map(([, running]) => running.kill()));
  }

  /** Sends SIGTERM, and then SIGKILL to any process still running after the grace period. */
  async stop(graceMilliseconds: number): Promise<void> {
    await Promise.all([...this.#runningCommands.values()].map((running) => running.stop(graceMilliseconds)));
  }

  /** Returns the last log lines of all processes, across restarts. */
  log(lines: number): string[] {
    return this.#log.last(lines);
  }

  /** Returns a function that reads the first lines logged after this call. */
  followLog(): () => string[] {
    return this.#log.follow();
  }

  close(): Promise<void> {
    this.#closed ??= Promise.all([
      this.kill(),
      ...[...this.#auxiliaryCommands].map((command) => command.kill()),
      this.#prepared,
    ]).then(async () => {
      for (const closeBridge of this.#bridgeClosers.splice(0)) closeBridge();
      this.#log.close();
      await this.#openLauncher?.close();
      for (const reserved of this.#reservedPorts.splice(0)) reserved.release();
      this.#resources.onClosed();
    });
    return this.#closed;
  }

  #run(name: string, step: Command, port: number): RunningCommand | null {
    if (this.#closed) return null;
    if (this.#runningCommands.has(name)) throw new Bug(`${name || 'a setup command'} is already running`);
    const running = this.#spawn(step, this.#lookup(port, step.database), this.#pipePath(name));
    this.#runningCommands.set(name, running);
    void running.ended.then(() => {
      this.#runningCommands.delete(name);
      this.#log.endLine(this.#pipePath(name));
    });
    return running;
  }

  #spawn({ run, cwd, env, database }: Command, lookup: Lookup, output: string): RunningCommand {
    const { command, variables } = fillCommand(run, lookup);
    // A command without a database does not receive the shared variables that refer to a database.
    const declaredEnv = Object.entries({ ...this.#service.env, ...env })
      .filter(([, value]) => database !== null || canFill(value, lookup))
      .map(([key, value]) => [key, fillTemplate(value, lookup)]);
    return this.#launcher.start({
      command,
      cwd: resolve(this.#service.folder, fillTemplate(cwd, lookup)),
      env: { ...buildVariables(Object.fromEntries(declaredEnv), lookup), ...variables },
      output,
    });
  }

  #checkLine(line: string): void {
    if (this.files?.showsOverlayError(line)) this.#listener.onOverlayError?.(cleanLine(line).trim());
  }

  #lookup(port: number, database?: Command['database']): Lookup {
    return (name) => {
      if (name === 'port') return String(port);
      if (name.startsWith('env-files.')) return this.#service.envFileValues?.get(name);
      if (name.startsWith('env.')) return this.#resources.userEnv[name.slice('env.'.length)] ?? '';
      return valueFor(name, database, this.#templateValues);
    };
  }

  async #reservePort(): Promise<number> {
    const reserved = await this.#resources.pool.reserve();
    if (this.#closed) reserved.release();
    else this.#reservedPorts.push(reserved);
    return reserved.port;
  }

  #pipePath(name: string): string {
    // Setup commands are not among the processes, so they get number 0.
    const processNumber = this.#service.processes.findIndex((process) => process.name === name) + 1;
    return join(this.#launcher.folder, `output-${processNumber}`);
  }
}
