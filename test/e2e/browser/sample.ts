/** The lessons that CI shows in the browser: a lost reply, concurrent sessions, a relay, and the start of the path. */
const sample = ['commit-lost-in-network', 'concurrent-duplicate', 'relay-crash-after-ack', 'kafka-from-zero'];

export function lessonTags(lesson: string): string[] {
  return sample.includes(lesson) ? [] : ['matrix'];
}
