const maxEntries = 500;
const maxTextLength = 2000;

/** Caches the results for short texts, because programs send the same few statements repeatedly. */
export function cacheByText<Result extends object>(
  analyze: (text: string) => Result,
  maxLength = maxTextLength,
): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    const cached = results.get(text);
    if (cached) return cached;
    if (results.size === maxEntries) results.clear();
    const result = analyze(text);
    if (text.length <= maxLength) results.set(text, result);
    return result;
  };
}
