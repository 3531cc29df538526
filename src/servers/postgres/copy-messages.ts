const lengthBytes = 4;

/** The CopyData and CopyDone messages that answer a COPY ... FROM STDIN. */
export function copyMessages(data: string): Uint8Array {
  const lengthField = '\0'.repeat(lengthBytes);
  const bytes = new TextEncoder().encode(`d${lengthField}${data}c${lengthField}`);
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const doneStart = bytes.length - lengthBytes - 1;
  // A length includes itself, but not the type byte before it.
  view.setInt32(1, doneStart - 1);
  view.setInt32(doneStart + 1, lengthBytes);
  return bytes;
}
