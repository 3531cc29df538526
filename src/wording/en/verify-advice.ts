/** Why a service cannot be verified, or not fully, and what to add. */
export const advice = {
  cannotVerify: (why: string) => `Cannot verify: ${why}`,
  inFile: (file: string) => `In ${file}:`,
  needsFile: 'That needs a service file. Save this as service.yaml, and verify that:',
  inCommand: 'For example:',

  setupFailed: (step: string) => `the setup has failed at ${step}`,
  setupSql: 'The database starts empty, and the files run in the order given, as psql would run them.',
  setupCommand: 'A setup command gets DATABASE_URL and PG*. If it reads another variable, set that one.',
  portTaken: (port: number) => `port ${port} is taken`,
  freePort:
    'Stop the program that listens there. Better, remove this "port" from the service file, and let the service take the address from a variable.',
  exits: (process: string, status: string) => `the process ${process} keeps exiting (${status})`,
  notFound: 'The shell cannot find or execute the command. Build the service first, and check the path.',
  lacksCode: 'A file or a library of the service is missing. Build it, install its dependencies, and check the path.',
  endsAtOnce: 'The command must run in the foreground until it is stopped. A migration belongs in the setup.',
  needsTables: 'The database starts empty. If the service does not create its tables, name its migrations.',
  ownVariables:
    'The service gets DATABASE_URL, PG*, KAFKA_BROKERS and PORT, and hardly any of your own variables. If it reads others, set them under its names.',
  noPostgres: 'the service has not connected to the PostgreSQL of verify',
  connectsLater:
    'Until it connects, it gets no record. If it connects only on first use, say so; without a database, write "postgres: none".',
  noKafka: 'no consumer of the service has connected to the Kafka of verify',
  slowStart: (timeout: string) => `If it needs more than ${timeout} to start, allow more.`,
  notListening: (process: string, port: number) => `the process ${process} does not listen on port ${port}`,
  ownPort: 'It gets that port in PORT. If it reads another variable, set that one.',
  topicNotRead: (topic: string) => `the service does not read the topic ${topic}, where the input goes`,
  readsOthers: (topics: string) => `It reads ${topics}. Send the input there.`,
  readsNothing: 'It has connected to Kafka, but reads no topic. Check that the command starts the consumer.',
  requestFailed: (input: string, status: number | null) =>
    `even without faults, ${input} ${status === null ? 'gets no response' : `gets status ${status}`}`,
  response: (body: string) => `The response: ${body}`,
  needsPeer: 'If the service calls another one, put a stub in its place.',
  nothingChanged: 'the input has changed no table, topic or stub',
  statuses: (statuses: string) => `The responses were: ${statuses}.`,
  checkRequest: 'Check the path, the body and the headers that the service wants.',
  checkRecord: 'Check that the records have the format that the service expects.',
  needsRows: 'If the input refers to rows, such as an account, add them in the setup.',
  neverQuiet: (input: string | null) =>
    input === null
      ? 'the service keeps changing things before any input'
      : `the service never comes to rest after ${input}`,
  keepsChanging: 'This keeps changing:',
  ignoreBackground: 'If that is background work, leave it out of the comparison.',
  runsDiffer: 'two runs without faults end differently',
  secondRun: 'The second, compared with the first:',
  ignoreRandom: 'If the service chooses this at random, leave it out of the comparison.',
  sharedState:
    'If the runs share something, such as Redis or a file, play them one at a time, and clear it in the setup.',
  refused: (why: string) => `the Kafka client of the service is refused: ${why}`,
  tooManyRows: (table: string, limit: number) => `the table ${table} has more than ${limit} rows`,
  fewerRows: 'verify compares all rows many times. Let the setup add only the rows that the input needs.',

  topicWithoutInput: (topic: string) =>
    `The service reads ${topic}, but no record arrives there, so that consumer is not tested.`,
  changedNothing: (input: string, status: number | null) =>
    `No table, topic or stub is changed by ${input}${status === null ? '' : `, which gets status ${status}`}. That is right for a duplicate or a read; otherwise check it.`,
  noSecondRecord: (topic: string) =>
    `No record of ${topic} has another behind it in its partition, so a consumer that skips a failed record would pass.`,
  commitWithoutFault: (table: string) =>
    `A COMMIT that writes only ${table} gets no fault: the service makes it without input too, or not in every run.`,
  addRecord: 'Add a second record with the same key and another id.',
  addLine: (file: string) => `Add a second line to ${file}, with another id.`,
  addCause: 'Add an input that causes a second one, with the same key.',
};
