/** Whether a moment's sentence is only the heading of its step again. */
export function repeatsHeading(sentence: string, heading: string): boolean {
  return [heading, `${heading}.`].some((text) => text.toLowerCase() === sentence.toLowerCase());
}
