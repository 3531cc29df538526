import { execFile } from 'node:child_process';
import { constants, openSync, readSync } from 'node:fs';
import { Socket } from 'node:net';
import { StringDecoder } from 'node:string_decoder';
import { promisify, stripVTControlCharacters } from 'node:util';
import { isJavaNotice } from '../../common/launch/environment.ts';
import { CannotVerify } from '../model/setup-error.ts';

const maxLines = 500;
const maxLineChars = 1000;
const pipeCapacityBytes = 64 * 1024;

interface LogPipe {
  readonly prefix: string;
  readonly descriptor: number;
  readonly socket: Socket;
  readonly decoder: StringDecoder;
  /** The current line, until its newline arrives. */
  partialLine: string;
}

/**
 * Collects the latest output lines of several processes in arrival order. It uses named pipes, because Node's "pipes"
 * are sockets, and on Linux opening `/dev/stdout` fails if it is a socket.
 */
export class ServiceLog {
  readonly #sources = new Map<string, LogPipe>();
  #lines: string[] = [];
  #followedLines: string[] | null = null;
  readonly #onLine: (line: string) => void;

  /** `onLine` gets every complete line, as it was printed. */
  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  /**
   * Creates a named pipe at each path. Lines read from a pipe get its `prefix`.
   * @throws CannotVerify
   */
  async open(pipes: readonly { readonly path: string; readonly prefix: string }[]): Promise<void> {
    await promisify(execFile)(
      'mkfifo',
      pipes.map(({ path }) => path),
      { env: { PATH: `/usr/bin:/bin:${process.env.PATH}` } },
    ).catch(({ message }: Error) => {
      throw new CannotVerify({ kind: 'setup-failed', step: 'mkfifo', detail: message });
    });
    for (const { path, prefix } of pipes) {
      // Open for writing too, so that the pipe does not reach EOF while the process restarts.
      const descriptor = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
      const socket = new Socket({ fd: descriptor, readable: true, writable: false });
      const source = { prefix, descriptor, socket, decoder: new StringDecoder(), partialLine: '' };
      socket.on('data', (bytes: Buffer) => this.#add(source, bytes)).on('error', () => {});
      socket.unref();
      this.#sources.set(path, source);
    }
  }

  /** Call this after a pipe's writer exits, so that the next writer starts on a new line. */
  endLine(path: string): void {
    const source = this.#sources.get(path);
    if (!source) return;
    this.#drain(source);
    this.#add(source, Buffer.from('\n'));
  }

  /** Returns the last lines, without empty lines and color codes. */
  last(count: number): string[] {
    this.#drainAll();
    const sources = [...this.#sources.values()];
    const lines = [...this.#lines, ...sources.flatMap(({ prefix, partialLine }) => formatLine(prefix, partialLine))];
    return lines.slice(Math.max(0, lines.length - Math.min(count, maxLines)));
  }

  /**
   * Starts capturing the next lines, which later output never evicts. The returned function reads the lines captured so
   * far.
   */
  follow(): () => string[] {
    this.#drainAll();
    const lines: string[] = [];
    this.#followedLines = lines;
    return () => {
      this.#drainAll();
      return [...lines];
    };
  }

  /** Closes the pipes. The collected lines remain readable. */
  close(): void {
    for (const [path, { socket }] of this.#sources) {
      this.endLine(path);
      socket.destroy();
    }
    this.#sources.clear();
  }

  #drainAll(): void {
    for (const source of this.#sources.values()) this.#drain(source);
  }

  /** Synchronously reads any pending output. One read is enough to empty the pipe. */
  #drain(source: LogPipe): void {
    if (source.socket.destroyed) return;
    const bytes = Buffer.allocUnsafe(pipeCapacityBytes);
    try {
      this.#add(source, bytes.subarray(0, readSync(source.descriptor, bytes)));
    } catch {
      // The pipe is empty.
    }
  }

  #add(source: LogPipe, bytes: Buffer): void {
    const lines = (source.partialLine + source.decoder.write(bytes)).split('\n');
    source.partialLine = (lines.pop() ?? '').slice(0, maxLineChars + 1);
    for (const line of lines) this.#onLine(line);
    const freeLines = this.#followedLines ? maxLines - this.#followedLines.length : 0;
    this.#followedLines?.push(...lines.slice(0, freeLines).flatMap((line) => formatLine(source.prefix, line)));
    for (const line of lines.slice(-maxLines)) this.#lines.push(...formatLine(source.prefix, line));
    if (this.#lines.length > 2 * maxLines) this.#lines = this.#lines.slice(-maxLines);
  }
}

/** Shortens a line of output, and removes its color codes. */
export function cleanLine(line: string): string {
  return stripVTControlCharacters(line.length > maxLineChars ? `${line.slice(0, maxLineChars)}…` : line).trimEnd();
}

function formatLine(prefix: string, line: string): string[] {
  const text = cleanLine(line);
  return text === '' || isJavaNotice(text) ? [] : [prefix + text];
}
