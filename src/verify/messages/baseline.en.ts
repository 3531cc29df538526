import { pluralize } from '../../common/messages/pluralize.en.ts';

const verbByChange = { insert: 'inserted into', update: 'updated in', delete: 'deleted from' };

/** Messages for the summary of what each input did. */
export const effects = {
  heading: 'What each input did in the baseline:',
  rows: (count: number, change: keyof typeof verbByChange, table: string) =>
    `${pluralize(count, 'row')} ${verbByChange[change]} ${table}`,
  otherRows: (count: number) => `${pluralize(count, 'other row')} changed`,
  events: (count: number, topic: string) => `${pluralize(count, 'event')} in ${topic}`,
  calls: (count: number, stub: string) => `${pluralize(count, 'call')} to ${stub}`,
  noRows: 'no row changed',
  noEvent: 'no event',
  each: (input: string) => `${input} (each)`,
  moreInputs: (count: number) => `Use --verbose to see ${pluralize(count, 'more input')}.`,
};

export const expectations = {
  allMet: (count: number): string => {
    if (count === 1) return 'The baseline meets the expectation.';
    return count === 2 ? 'The baseline meets both expectations.' : `The baseline meets all ${count} expectations.`;
  },
  violated: (count: number) => `The baseline fails ${pluralize(count, 'expectation')}, so no faults were injected.`,
  invalid: 'an item in "expect" is invalid.',
  topic: (topic: string) => `events in ${topic}`,
  eventCount: (expected: number, found: number) => `Expected ${pluralize(expected, 'event')}, found ${found}.`,
  stub: (stub: string) => `calls to ${stub}`,
  callCount: (expected: number, found: number) => `Expected ${pluralize(expected, 'call')}, found ${found}.`,
  rowCount: (expected: number, found: number) => `Expected ${pluralize(expected, 'row')}, found ${found}.`,
  expectedRow: (number: number, row: string) => `Expected row ${number}: ${row}`,
  foundRow: (number: number, row: string) => `Actual row ${number}:   ${row}`,
  needsOrder: 'Rows are compared in order, and the query has no ORDER BY.',
  countMeansRows: (count: number) => `"count" is the number of rows. To check the value, write "rows: [[${count}]]".`,
  error: (code: string, message: string) => `PostgreSQL error ${code}: ${message}`,
  timeout: (duration: string) => `The query did not finish within ${duration}.`,
  unknownColumn: (column: string, columns: string) =>
    `The result has no column "${column}". Its columns are: ${columns}.`,
  columnCount: (count: number, columns: string) =>
    `An expected row has ${pluralize(count, 'value')}, but the columns of the result are: ${columns}.`,
  lateWork: (duration: string) =>
    `The idle service was watched for ${duration}. If it does this work later, increase "watch-time".`,
};

/** Messages for inputs and requests that fail even without faults. */
export const baselineFailures = {
  statement: (code: string, message: string) => `PostgreSQL error ${code}: ${message}`,
  call: (request: string, stub: string, status: number) => `${request} to the stub ${stub} gets status ${status}`,
  produce: (topic: string, error: string) => `a produce to ${topic} gets the error ${error}`,
  deadLettered: (input: string, sink: string, failure: string | null) =>
    `Even without a fault, ${input} was dead-lettered to ${sink}, so its normal work is not tested.${failure === null ? '' : ` Its last error: ${failure}`}`,
  inputsFail: 'Even without faults, every input gets the same error and does no work',
  savedTo: (sinks: string) => `The service wrote only dead letters, to ${sinks}.`,
  fixError: 'No faults were injected. Look for the cause of this error in the service, its setup and the inputs.',
  noInputProcessed: 'the service dead-letters its inputs, and processes none of them',
  fixInput: 'Add an input that the service accepts. Its output may say why it rejects these.',
  ifBusinessData:
    'verify recognizes dead letters by the name of their table or topic. If this is business data, say so.',
  keepsFailing: 'Even without faults, a request keeps failing while work waits',
  rowWaits: (table: string, row: string) => `Waiting in table ${table}: ${row}`,
  recordWaits: (group: string, topic: string) =>
    `Waiting in topic ${topic}: a record that group ${group} has not committed`,
  stopRetrying: (recoveryTimeout: string) =>
    `No faults were injected. If this request should succeed, fix it, the setup or the stub. If the error is permanent, stop retrying it, and dead-letter the work. If the service gives up only after more than ${recoveryTimeout}, increase --recovery-timeout.`,
};

export const keyCheck = {
  heading: (topic: string) =>
    `Events of one entity can land in different partitions of ${topic}, so a consumer may read them out of order.`,
  sameRow: (first: number, second: number, table: string, id: string) =>
    `Inputs ${first} and ${second} both changed the row ${id} in ${table}, and produced events about it.`,
  noKeys: 'These events have no key.',
  oneKey: (key: string) => `One has the key "${key}", and the other has no key.`,
  twoKeys: (first: string, second: string) => `Their keys are "${first}" and "${second}".`,
  useId: "Use the entity's id as the key.",
  splitKey: (key: string) =>
    `Events with the key "${key}" went to different partitions. Use a partitioner that hashes the key.`,
  howToTurnOff:
    'If their order does not matter, or the topic will always have one partition, turn this check off for the topic.',
};
