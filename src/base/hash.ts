import { platform } from '#platform';

/** SHA-256 of `text` (UTF-8), in lower-case hexadecimal. */
export function sha256(text: string): string {
  return platform.sha256(text);
}
