import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { type CliResult, ended } from './cli.ts';
import { installFlags, userEnv } from './npm.ts';
import { OnTerminal } from './pty.ts';

/** A short build ends before the JVM's optimizing compiler pays off. */
const mavenOptions = `-XX:TieredStopAtLevel=1 ${userEnv.MAVEN_OPTS ?? ''}`;

/** A user's shell in `cwd`, where `inbox-sim` is the command that is installed in `project`. */
export class User {
  readonly project: string;
  readonly cwd: string;
  readonly #env: NodeJS.ProcessEnv;

  constructor(project: string, cwd = project) {
    this.project = project;
    this.cwd = cwd;
    mkdirSync(cwd, { recursive: true });
    // npm has added the development tools of this checkout to PATH.
    const system = (userEnv.PATH ?? '').split(delimiter).filter((folder) => !folder.includes('node_modules'));
    const PATH = [join(project, 'node_modules/.bin'), ...system].join(delimiter);
    this.#env = {
      ...userEnv,
      PATH,
      LC_ALL: 'C.UTF-8',
      INBOX_SIM_LANG: 'en',
      XDG_STATE_HOME: join(cwd, '.state'),
      MAVEN_OPTS: mavenOptions,
    };
  }

  /** Installs a tarball or a git URL into a new project. */
  static async install(project: string, source: string): Promise<User> {
    const user = new User(project);
    user.write('package.json', '{}');
    await user.run(`npm install --omit=dev --allow-git=all ${installFlags} "${source}"`);
    return user;
  }

  inFolder(name: string): User {
    return new User(this.project, this.path(name));
  }

  path(name: string): string {
    return join(this.cwd, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  write(name: string, text: string): void {
    writeFileSync(this.path(name), text);
  }

  attempt(command: string, input = ''): Promise<CliResult> {
    // Extra certificates slow down the start of each Node process, and only a package manager needs them.
    const mayDownload = /npm |npx (?!inbox-sim)/.test(command);
    const env = mayDownload ? this.#env : { ...this.#env, NODE_EXTRA_CA_CERTS: '' };
    const child = spawn(command, { cwd: this.cwd, env, shell: true, timeout: 10 * 60_000 });
    child.stdin.on('error', () => {}).end(input);
    return ended(child);
  }

  /** Returns the JSON report of the test files that match `filter`. */
  async runVitest(filter: string) {
    await this.run(`vitest run ${filter} --reporter=json --outputFile=vitest-report.json --test-timeout=180000`);
    return JSON.parse(this.read('vitest-report.json'));
  }

  /** Returns the standard output of a command that must succeed. */
  async run(command: string, input = ''): Promise<string> {
    const { code, out, err } = await this.attempt(command, input);
    expect(code, `${command}\n${out}${err}`).toBe(0);
    return out;
  }

  /** Starts inbox-sim on a terminal. It is killed when the test ends. */
  start(...args: string[]): OnTerminal {
    const script = join(this.project, 'node_modules/.bin/inbox-sim');
    const terminal = new OnTerminal(args, { cwd: this.cwd, env: { PATH: this.#env.PATH } }, script);
    onTestFinished(() => terminal.kill());
    return terminal;
  }
}
