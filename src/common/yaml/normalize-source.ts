/** Removes the BOM and converts line ends to LF. The spans of diagnostics refer to the result. */
export function normalizeSource(source: string): string {
  return source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
}
