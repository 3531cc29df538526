// Drives a stock Firefox through Marionette, its built-in WebDriver server. Playwright needs a patched Firefox.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { delimiter, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { laptop } from './browser.ts';
import { tempFolder } from './files.ts';

const timeout = 90_000;
const controlKey = '\ue009';

type Reply = [type: 1, id: number, error: { message: string } | null, result: unknown];

function findFirefox(): string {
  const { INBOX_SIM_FIREFOX: chosen, PATH = '' } = process.env;
  const paths = ['firefox-esr', 'firefox'].flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)));
  const found = chosen || paths.find(existsSync);
  if (found && existsSync(found)) return found;
  throw new Error(`Cannot find ${chosen || 'firefox in PATH'}. Install Firefox, or set INBOX_SIM_FIREFOX to its path.`);
}

/** Starts Firefox with a fresh profile, for one test. */
export async function startFirefox(): Promise<Firefox> {
  const profile = tempFolder();
  const downloads = tempFolder();
  const preferences = {
    'marionette.port': 0,
    'browser.download.folderList': 2,
    'browser.download.dir': downloads,
    'browser.download.alwaysOpenPanel': false,
    'intl.accept_languages': 'en-US',
    'network.dns.disabled': true,
    'ui.prefersReducedMotion': 1,
  };
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const child = spawn(findFirefox(), ['--headless', '--marionette', '--no-remote', '--profile', profile], {
    env: { ...process.env, HOME: profile, LANG: 'C.UTF-8' },
    stdio: 'ignore',
  });
  const exit = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exit;
  });
  const port = await vi.waitUntil(
    () => {
      const file = join(profile, 'MarionetteActivePort');
      return existsSync(file) && Number(readFileSync(file, 'utf8'));
    },
    { timeout },
  );
  const firefox = new Firefox(connect(port, '127.0.0.1'), downloads);
  await firefox.send('NewSession', { timeouts: { pageLoad: timeout } });
  await firefox.send('SetWindowRect', laptop);
  return firefox;
}

/** Each method that takes a selector waits for its element. */
export class Firefox {
  private readonly socket: Socket;
  readonly downloads: string;
  readonly #replies = new Map<number, Reply>();
  #received = Buffer.alloc(0);
  #lastId = 0;

  constructor(socket: Socket, downloads: string) {
    this.socket = socket;
    this.downloads = downloads;
    socket.on('data', (data: Buffer) => this.#receive(data));
    // Firefox resets the connection when the test stops it. An unanswered command times out.
    socket.on('error', () => {});
  }

  /** Sends a WebDriver command, such as `Refresh` or `Back`. */
  async send<Result = void>(command: string, parameters: object = {}): Promise<Result> {
    const id = ++this.#lastId;
    const message = JSON.stringify([0, id, `WebDriver:${command}`, parameters]);
    this.socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = await vi.waitUntil(() => this.#replies.get(id), { timeout: 2 * timeout, interval: 5 });
    if (error) throw new Error(`${command} ${JSON.stringify(parameters)}: ${error.message}`);
    return result as Result;
  }

  goto(url: string): Promise<void> {
    return this.send('Navigate', { url });
  }

  /** Returns a function that switches back to the current tab. */
  async openTab(url: string): Promise<() => Promise<void>> {
    const { value: previous } = await this.send<{ value: string }>('GetWindowHandle');
    const { handle } = await this.send<{ handle: string }>('NewWindow', { type: 'tab' });
    await this.send('SwitchToWindow', { handle });
    await this.goto(url);
    return () => this.send('SwitchToWindow', { handle: previous });
  }

  async find(selector: string): Promise<string> {
    const element = await vi.waitUntil(() => this.#query<object | null>(selector, 'elements[0] ?? null'), { timeout });
    return String(Object.values(element)[0]);
  }

  async click(selector: string): Promise<void> {
    await this.send('ElementClick', { id: await this.find(selector) });
  }

  /** Replaces the element's text. */
  async type(selector: string, text: string): Promise<void> {
    await this.click(selector);
    const press = (value: string) => ['keyDown', 'keyUp'].map((type) => ({ type, value }));
    const [controlDown, controlUp] = press(controlKey);
    const actions = [controlDown, ...press('a'), controlUp, ...[...text].flatMap(press)];
    await this.send('PerformActions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Does not wait. */
  readTexts(selector: string): Promise<string[]> {
    return this.#query(selector, 'elements.map((element) => element.textContent)');
  }

  /** Evaluates an expression of `elements`. In a selector, ` >> ` continues in the shadow roots below an element. */
  async #query<Result>(selector: string, expression: string): Promise<Result> {
    const script = `
      const [outer, inner] = arguments[0].split(' >> ');
      const elements = [...document.querySelectorAll(inner ? outer + ' *' : outer)].flatMap((element) =>
        inner ? [...(element.shadowRoot?.querySelectorAll(inner) ?? [])] : element,
      );
      return ${expression};`;
    return (await this.send<{ value: Result }>('ExecuteScript', { script, args: [selector] })).value;
  }

  /** A message is its length in bytes, a colon and JSON. The first one is a greeting. */
  #receive(data: Buffer): void {
    this.#received = Buffer.concat([this.#received, data]);
    for (let colon = this.#received.indexOf(':'); colon >= 0; colon = this.#received.indexOf(':')) {
      const end = colon + 1 + Number(this.#received.toString('ascii', 0, colon));
      if (this.#received.length < end) return;
      const message = JSON.parse(this.#received.toString('utf8', colon + 1, end));
      if (Array.isArray(message)) this.#replies.set(message[1], message as Reply);
      this.#received = this.#received.subarray(end);
    }
  }
}
