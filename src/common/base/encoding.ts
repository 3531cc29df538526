/**
 * Decodes UTF-8, or UTF-16 with a BOM, which `>` writes in Windows PowerShell. Keeps the BOM. Null for other bytes: a
 * wrong guess at their encoding would silently change names.
 */
export function decodeText(bytes: Uint8Array): string | null {
  try {
    const text = new TextDecoder(detectEncoding(bytes), { fatal: true, ignoreBOM: true }).decode(bytes);
    // A binary file, or UTF-16 without a BOM, may be valid UTF-8.
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}

export function detectEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
