const uuid = /\b([\da-f]{4})[\da-f]{4}(?:-[\da-f]{4}){3}-[\da-f]{8}([\da-f]{4})\b/gi;

/** Abbreviates UUIDs. Keeps both ends, because generated UUIDs may differ only in their last digits. */
export function shortenIds(text: string): string {
  return text.replace(uuid, '$1…$2');
}
