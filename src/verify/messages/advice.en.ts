/** Messages that explain why a service cannot be fully verified, and what to add. */
export const advice = {
  cannotVerify: (reason: string) => `Cannot verify: ${reason}`,
  inFile: (file: string) => `In ${file}:`,
  needsFile: 'This needs a service file. Save the following as service.yaml and verify it:',
  inCommand: 'For example:',

  setupFailed: (step: string) => `setup failed at ${step}`,
  setupSql: 'The database starts empty, and the files run in the order given, as psql would run them.',
  setupCommand: 'A setup command receives DATABASE_URL and PG*. If it reads a different variable, set it in "env".',
  portTaken: (port: number) => `port ${port} is already in use`,
  freePort:
    'Stop the program that uses the port. Better still, remove this "port" from the service file and read the address from an environment variable. On Linux, --isolate runs each instance in its own network, where all ports are free.',
  keepsExiting: (process: string, status: string) => `the process ${process} keeps exiting (${status})`,
  notFound: 'The shell cannot find or execute the command. Build the service first, and check the path.',
  missingCode: 'The service is missing a file or a library. Build it, install its dependencies, and check the path.',
  failedAfterConnecting: (servers: readonly string[]) =>
    `It connected to ${servers.join(' and ')} before it failed. Look for the cause in its output.`,
  missingFile:
    'The output mentions a missing file. The command runs on this machine, so it needs the local path of anything that a Dockerfile copies into the image.',
  mustStayInForeground: 'The command must run in the foreground until it is stopped. Put migrations in "setup".',
  needsTables: 'The database starts empty. If the service does not create its tables, add its migrations to the setup.',
  providedVariables:
    'The service receives DATABASE_URL, PG*, KAFKA_BROKERS and PORT, and with Avro also SCHEMA_REGISTRY_URL. It inherits almost nothing from your environment. If it reads other variables, set them explicitly.',
  noPostgres: 'the service did not connect to the test database',
  noDatabase: (name: string) => `no process connected to the test database ${name}`,
  connectsLater:
    'Inputs are held back, because the service may be using a real database. If it only connects later, add the setting below.',
  hasNoDatabase: 'If the service has no database, use this setting instead.',
  noKafka: 'no consumer connected to the test Kafka broker',
  slowStart: (timeout: string) => `If the service needs more than ${timeout} to start, increase the start timeout.`,
  stillStarting: (time: string) => `the service is still starting after ${time}`,
  startsSlowly: 'If the command compiles the service, build it beforehand. If startup is slow, increase start-timeout.',
  failsOnTriggers: "the service failed to restart after finding verify's triggers in the system catalog",
  allowTriggers:
    'verify tracks commits with triggers whose names start with "!inbox_sim". Exclude them from your schema validation.',
  notListening: (process: string, port: number) => `the process ${process} is not listening on port ${port}`,
  addressInUse:
    'The port that the process listens on is taken. Several instances run at once, and each gets a free port in PORT. If the process reads a different variable, set that variable too.',
  fixedPort:
    'If it is an additional port, such as for metrics, turn it off or set it to 0. On Linux, --isolate runs each instance in its own network, where all ports are free.',
  refusedBy: (server: string) =>
    `The connection to ${server} was refused, so the service probably uses an address other than that of the test server.`,
  connectionRefused:
    'The service connects to an address where nothing is listening. Only PostgreSQL and Kafka are started for it. In the service file, add other servers, such as Redis, to "processes" with "helper: true", and HTTP dependencies to "stubs".',
  providedPort: 'The port is passed in PORT. If the process reads a different variable, set that variable too.',
  topicNotRead: (topic: string) => `the service does not consume the input topic ${topic}`,
  otherTopicNotRead: (topic: string) =>
    `the service read the topic ${topic} earlier in the baseline, but does not read it after this start`,
  readTopicAtStart:
    'verify sends input only when the service reads every topic that it was seen to read. If it reads this one only on demand, make it subscribe at startup in tests.',
  neverFetches: (group: string, topic: string) =>
    `the consumer in group ${group} is assigned the input topic ${topic}, but never fetches from it`,
  mayBePaused: 'Check that it polls for records, and does not stay paused.',
  noListOffsets:
    'It never sent a ListOffsets request to find its first offset. Like Kafka 4, this broker refuses version 0 of that request, the only one that librdkafka 1.5 uses for this. If the log reports an unsupported feature or version, upgrade the client. Otherwise, check that the consumer polls for records.',
  consumesOtherTopics: (topics: string) => `It consumes ${topics}. Send the input there.`,
  consumesNothing: 'It connected to Kafka but consumes no topics. Check that the command starts the consumer.',
  requestFailed: (input: string, status: number | null) =>
    `even without faults, ${input} ${status === null ? 'gets no response' : `gets status ${status}`}`,
  response: (body: string) => `Response: ${body}`,
  reply: 'Response:',
  commandFailed: (input: string, exitStatus: string) => `even without faults, ${input} fails (${exitStatus})`,
  commandMustEnd: 'An input command must exit within start-timeout. Put long-running servers in "processes".',
  installProgram: 'The shell cannot find or execute the command. Install it, and check the path.',
  passProcessAddress: (process: string) =>
    `Pass the process address to the command as \${processes.${process}.url}. verify then also waits until that process is listening.`,
  checkCommand:
    'The command must exit with code 0 when no fault is injected. Check what it sends and that the rows it needs exist.',
  notSaved: (input: string, path: string) => `the response to ${input} has no ${path} to save`,
  checkSave: 'A saved value must be a string, a number or a boolean. Correct its path in "save".',
  helperExits: (process: string, status: string) => `the helper ${process} exited (${status})`,
  helperMustStayInForeground:
    'A helper must run in the foreground until it is stopped. Put one-off commands in "setup".',
  helperNotListening: (process: string, port: number) => `the helper ${process} is not listening on port ${port}`,
  helperPort: `Each schedule starts the helper on a different port. Pass the port to the command, for example --port \${port}.`,
  needsStub: 'If the service calls another service, replace that dependency with a stub.',
  checkStub: 'If the service needs data from a stub\'s response, add it to the stub\'s "json".',
  nothingChanged: 'the input caused no database writes, events or stub calls',
  statuses: (statuses: string) => `Response statuses: ${statuses}.`,
  checkRequest: 'Check that the path, body and headers match what the service expects.',
  checkRecord: 'Check that the records have the format that the service expects.',
  mayBuffer:
    'If the service buffers its inputs and writes only a full batch, reduce the batch size in tests. If a timer flushes the buffer, set "watch-time" above its interval.',
  needsRows: 'If the input refers to rows, such as an account, add them in the setup.',
  neverIdle: (input: string | null) =>
    input === null
      ? 'the service never becomes idle, even before it receives any input'
      : `the service never becomes idle after ${input}`,
  keepsChanging: 'Still changing:',
  ignoreBackground: 'If this is background work, exclude it from the comparison.',
  periodicCalls:
    'If a timer makes these calls, turn it off in tests, or give it a stub of its own. An ignored stub is not compared at all.',
  runsDiffer: 'two baseline runs (without faults) ended in different states',
  secondRunHeading: 'The second run, compared with the first:',
  ignoreRandom: 'If this value is random, exclude it from the comparison.',
  sharedState:
    'If the runs share a server, such as Redis, start it in "processes" with "helper: true". If they share a file, disable parallel runs and clear the file in the setup.',
  workVaries: 'Writes are lost or duplicated even without faults: two runs with the same input made different writes',
  workRepeats: (input: string) => `Writes are duplicated even without faults: the service keeps reprocessing ${input}`,
  lookForLoop: 'Look for a row that is never marked as processed, or a message whose handler publishes it again.',
  lookForRace:
    'The same input must produce the same side effects. Look for an async call that is not awaited, a race condition or a random choice.',
  stuckAtInput: (input: string) => `Stuck at ${input}, even without faults`,
  recordUncommitted: (group: string, topic: string, recoveryTimeout: string) =>
    `The record had no effect, and group ${group} did not commit its offset within ${recoveryTimeout}. Later records in ${topic} are blocked too.`,
  poison: (lesson: string) =>
    `If the service cannot process this record, send it to a dead-letter topic or table and commit its offset. If it skips the record on purpose, commit that offset too. Lesson: ${lesson}`,
  unknownTopic: 'the service is waiting for a topic that does not exist',
  missingTopics: 'the service keeps requesting topics that do not exist',
  declareMissingTopics:
    'The broker answered UNKNOWN_TOPIC_OR_PARTITION. After each topic that verify created, the service requested another one. Declare these topics, and any others that it uses.',
  declareTopic:
    'Its Kafka client requests metadata for all topics, so verify cannot tell which one is missing. Declare the topics that the service produces to, or make it log the name in a line with the word "topic".',
  refused: (server: 'kafka' | 'postgres', reason: string) =>
    `the service's ${server === 'kafka' ? 'Kafka' : 'PostgreSQL'} client was rejected: ${reason}`,
  slotNotRead: (source: string) =>
    `the service uses a replication slot (${source}), but in this run it did not start reading the slot within the start timeout`,
  readSlotAtStart:
    'Input is not sent until the slot is being read, so the relay must connect to it at startup. If startup is slow, increase "start-timeout".',
  schemaMismatch: (topic: string, expected: string, field: string) =>
    `a record for ${topic} does not fit its schema: expected ${expected}${field && ` in "${field}"`}`,
  checkSavedValues:
    'The record uses a saved value, so it could not be checked earlier. Correct the record or its "save" entry.',
  tooManyRows: (table: string, limit: number) => `the table ${table} has more than ${limit} rows`,
  fewerRows: 'verify compares all rows many times. In the setup, insert only the rows that the input needs.',

  unsentOutbox: (table: string) =>
    `The table ${table} looks like an outbox, but some of its rows were never published in the baseline run, so their relay is not tested.`,
  sentAgain: (topic: string, sendCount: number) =>
    `In the baseline run, the service sent the same event to ${topic} ${sendCount} times.`,
  relayFailsToMark:
    'If a relay sends it, check that it marks the row as sent. If the duplicates are intended, ignore them:',
  noRelaySeen:
    'verify saw no process read this table. If the relay is in "processes", it may be broken, or poll less often than "watch-time". Otherwise, add it there.',
  checkRelay:
    'The service does query this table. If that is the relay, look for errors in its output, and check that "topics" has its topics. Otherwise, start the relay in "processes".',
  relayElsewhere: 'If you left the relay out on purpose, add this setting.',
  uncommitted: (group: string, topic: string, hasCommitted: boolean) =>
    hasCommitted
      ? `In the baseline run, group ${group} left records in ${topic} uncommitted, so they are redelivered on every restart.`
      : `In the baseline run, group ${group} never committed an offset for ${topic}. Every restart redelivers the records, which can hide message loss.`,
  unconfirmed: (source: string) =>
    `In the baseline run, the relay left transactions unconfirmed in its replication slot (${source}). Every restart redelivers them, which can hide message loss.`,
  confirmMoreOften:
    'Confirm the position more often (offset.flush.interval.ms in Kafka Connect). If the relay stores its position elsewhere, add this setting.',
  singleSlotReader:
    'A replication slot allows only one reader, so no schedule starts a second instance. To test two instances of a consumer, verify it without the relay.',
  checkCommit:
    'Check that the consumer commits each record, and log the error of that call. In Go, a commit can fail because its context is already canceled or expired.',
  offsetsElsewhere: 'If the consumer stores its offsets outside Kafka, for example in a table, add this setting.',

  topicsCreated: (topics: readonly string[]) =>
    topics.length === 1
      ? `The topic ${topics[0]} did not exist when the service needed it, so verify created it. Make sure that it exists in production.`
      : `The topics ${topics.join(', ')} did not exist when the service needed them, so verify created them. Make sure that they exist in production.`,
  declareCreatedTopics: 'Declare all topics, so that verify need not repeat the baseline.',
  topicWithoutInput: (topic: string) =>
    `The service consumes ${topic}, but that topic receives no records, so its consumer is not tested.`,
  changedNothing: (input: string, status: number | null) =>
    `No database writes, events or stub calls resulted from ${input}${status === null ? '' : `, which returned status ${status}`}. This is expected for a duplicate or a read; otherwise check the input.`,
  noSecondRecord: (topic: string) =>
    `No partition of ${topic} has more than one record, so verify cannot detect a consumer that skips a failed record.`,
  commitWithoutFault: (table: string) =>
    `No faults are injected into a COMMIT that writes only to ${table}, because it also occurs without input or does not occur in every run.`,
  opaqueRecords: (topic: string, variesBetweenRuns: boolean) =>
    `The values in ${topic} are binary and not Protobuf, so verify cannot decode their fields. ${
      variesBetweenRuns
        ? 'They differ even between baseline runs, so only the event count, keys, headers and embedded UUIDs are compared. A wrong amount would go undetected.'
        : 'They are compared byte for byte, except for embedded UUIDs.'
    }`,
  noAcks: (topic: string) => `The service produces to ${topic} with acks=0, so it cannot detect a lost record.`,
  noIndependentInputs: (table: string) =>
    `The relay does not mark rows in ${table} as sent, so it may skip a row that commits late. The current inputs cannot test this, because they lock the same row or share a partition. Add an input for a different order or customer. If the inputs are records, also give the topic two partitions.`,
  addRecord: 'Add a second record with the same key and a different id.',
  addLine: (file: string) => `Add a second line to ${file} with a different id.`,
  addProducingInput: 'Add an input that produces a second record with the same key.',
};
