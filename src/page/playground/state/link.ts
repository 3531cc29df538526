// Encodes the `own` key of the URL fragment: a scenario text or edits that are not part of the page, as deflated JSON
// in base64url. The browser verifies the zlib checksum, so a truncated or mistyped link never produces a different run.

import type { RunSpec, Source } from '../../../course/playground/run-spec.ts';
import { readEdits } from '../../../explore/stepping/edit.ts';

const linkLimits = { chars: 32_000, bytes: 256 * 1024 };

/** The URL placeholder for a run that is too large for a link. */
export const TOO_LONG = 'too-long';

export interface LinkedRun extends Omit<RunSpec, 'source'> {
  /** The scenario source; absent for the scenario embedded in the page. */
  readonly source?: Source;
}

export class LinkError extends Error {
  readonly reason: 'damaged' | 'oversized';

  constructor(reason: 'damaged' | 'oversized') {
    super(reason);
    this.reason = reason;
  }
}

export async function packRun(run: LinkedRun): Promise<string> {
  const json = new Blob([JSON.stringify(run)]);
  if (json.size > linkLimits.bytes) return TOO_LONG;
  const bytes = await new Response(json.stream().pipeThrough(new CompressionStream('deflate'))).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''));
  const packed = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return packed.length > linkLimits.chars ? TOO_LONG : packed;
}

/**
 * Decodes a run from a link.
 * @throws LinkError
 */
export async function unpackRun(packed: string): Promise<LinkedRun> {
  if (packed === TOO_LONG || packed.length > linkLimits.chars) throw new LinkError('oversized');
  try {
    const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    return readRun(JSON.parse(await inflate(Uint8Array.from(binary, (character) => character.charCodeAt(0)))));
  } catch (error) {
    throw error instanceof LinkError ? error : new LinkError('damaged');
  }
}

function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  // A browser expands each slice at once, to at most a thousand times its size.
  const sliceBytes = 256;
  const slices = new ReadableStream<BufferSource>({
    start(controller) {
      for (let offset = 0; offset < bytes.length; offset += sliceBytes)
        controller.enqueue(bytes.slice(offset, offset + sliceBytes));
      controller.close();
    },
  });
  return readBounded(slices.pipeThrough(new DecompressionStream('deflate')).getReader());
}

async function readBounded(reader: ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>>): Promise<string> {
  const chunks: BlobPart[] = [];
  for (let size = 0; size <= linkLimits.bytes;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(chunks).text();
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  throw new LinkError('oversized');
}

type Fields = Readonly<Record<string, unknown>>;

/** Reads a linked run, copying only the known keys. The simulator validates the names later. */
function readRun({ source, variant, branch, edits }: Fields): LinkedRun {
  const validEdits = readEdits(edits);
  if (!validEdits) throw new LinkError('damaged');
  return {
    ...(source !== undefined && { source: readSource(source as Fields) }),
    variant: variant === null ? null : readText(variant),
    branch: branch === null ? null : readText(branch),
    edits: validEdits,
  };
}

function readSource({ text, files }: Fields): Source {
  const entries = Object.entries(files ?? {}).map(([path, content]) => [path, readText(content)]);
  return {
    text: readText(text),
    ...(files !== undefined && { files: Object.fromEntries(entries) }),
  };
}

function readText(value: unknown): string {
  if (typeof value !== 'string') throw new LinkError('damaged');
  return value;
}
