/** Decodes UTF-8, or the UTF-16 that `>` writes in Windows PowerShell. Keeps a BOM. Null if the bytes are neither. */
export function decodeText(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(detectEncoding(bytes), { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** JSON, YAML and SQL start with an ASCII character, so a zero byte indicates UTF-16 even without a BOM. */
export function detectEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const hasLittleEndianBom = first === 0xff && second === 0xfe;
  const hasBigEndianBom = first === 0xfe && second === 0xff;
  if (hasLittleEndianBom || second === 0) return 'utf-16le';
  return hasBigEndianBom || first === 0 ? 'utf-16be' : 'utf-8';
}
