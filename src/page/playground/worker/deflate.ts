import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';

/** DEFLATE expands at most 1032 times, so one slice gives about 256 KiB at most. */
const sliceBytes = 256;

// `btoa` and `atob` work on strings with one character per byte, which is Latin-1.
const asLatin1 = true;

/** Compresses `text` with raw DEFLATE and encodes the result as base64url. */
export function deflate(text: string): string {
  const base64 = btoa(strFromU8(deflateSync(strToU8(text)), asLatin1));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * Reverses {@link deflate}. Throws a RangeError as soon as the output exceeds `maxBytes`, and other errors for corrupt
 * input.
 */
export function inflate(deflated: string, maxBytes: number): string {
  const bytes = strToU8(atob(deflated.replaceAll('-', '+').replaceAll('_', '/')), asLatin1);
  if (bytes.length === 0) throw new Error('no compressed data');
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let text = '';
  let size = 0;
  const stream = new Inflate((chunk, isLast) => {
    size += chunk.length;
    if (size > maxBytes) throw new RangeError(`the text is larger than ${maxBytes} bytes`);
    text += decoder.decode(chunk, { stream: !isLast });
  });
  for (let offset = 0; offset < bytes.length; offset += sliceBytes) {
    stream.push(bytes.subarray(offset, offset + sliceBytes), offset + sliceBytes >= bytes.length);
  }
  return text;
}
