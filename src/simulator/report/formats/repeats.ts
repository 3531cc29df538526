export function repeatsHeading(sentence: string, heading: string): boolean {
  return [heading, `${heading}.`].some((text) => text.toLowerCase() === sentence.toLowerCase());
}
