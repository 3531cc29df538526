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
    'Stop the program that listens there. Better, remove this "port" from the service file, and let the service take the address from a variable. On Linux, --isolate gives each copy all ports.',
  exits: (process: string, status: string) => `the process ${process} keeps exiting (${status})`,
  notFound: 'The shell cannot find or execute the command. Build the service first, and check the path.',
  lacksCode: 'A file or a library of the service is missing. Build it, install its dependencies, and check the path.',
  endsAtOnce: 'The command must run in the foreground until it is stopped. A migration belongs in the setup.',
  needsTables: 'The database starts empty. If the service does not create its tables, name its migrations.',
  ownVariables:
    'The service gets DATABASE_URL, PG*, KAFKA_BROKERS and PORT, and hardly any of your own variables. If it reads others, set them under its names.',
  noPostgres: 'the service has not connected to the PostgreSQL of verify',
  noDatabase: (name: string) => `no process has connected to the database ${name} of verify`,
  connectsLater:
    'Until it connects, it gets no record. If it connects only on first use, say so; without a database, write "postgres: none".',
  noKafka: 'no consumer of the service has connected to the Kafka of verify',
  slowStart: (timeout: string) => `If it needs more than ${timeout} to start, allow more.`,
  stillStarting: (time: string) => `after ${time} the service is still busy, and is not up yet`,
  startsSlowly: 'If it is compiling, build it beforehand. If its start takes so long, raise start-timeout.',
  seesTriggers: 'the service does not start again, and has read the triggers of verify in the catalog',
  allowTriggers:
    'verify sees commits through triggers whose names begin with "!inbox_sim". Let the check of the schema pass them over.',
  notListening: (process: string, port: number) => `the process ${process} does not listen on port ${port}`,
  ownPort: 'It gets that port in PORT. If it reads another variable, set that one.',
  topicNotRead: (topic: string) => `the service does not read the topic ${topic}, where the input goes`,
  readsOthers: (topics: string) => `It reads ${topics}. Send the input there.`,
  readsNothing: 'It has connected to Kafka, but reads no topic. Check that the command starts the consumer.',
  requestFailed: (input: string, status: number | null) =>
    `even without faults, ${input} ${status === null ? 'gets no response' : `gets status ${status}`}`,
  response: (body: string) => `The response: ${body}`,
  reply: 'The reply:',
  commandFailed: (input: string, how: string) => `even without faults, ${input} fails (${how})`,
  commandMustEnd: 'A command of the input must end by itself, within start-timeout. A server belongs in "processes".',
  installProgram: 'The shell cannot find or execute the command. Install it, and check the path.',
  nameProcess: (process: string) =>
    `Give the command the address of its process, \${processes.${process}.url}. Then verify also waits until that one listens.`,
  checkCommand: 'The command must exit with 0 when nothing fails. Check what it sends, and the rows that it needs.',
  notSaved: (input: string, from: string) => `the reply to ${input} has no ${from} to save`,
  checkSave: 'A saved part must be a text, a number or a boolean. Correct its path in "save".',
  helperExits: (process: string, status: string) => `the helper ${process} has exited (${status})`,
  helperStays: 'A helper must run in the foreground until it is stopped. A command that ends belongs in the setup.',
  helperNotListening: (process: string, port: number) => `the helper ${process} does not listen on port ${port}`,
  helperPort: `Each schedule has its own helper, with its own port. Pass that to the command, as in --port \${port}.`,
  needsPeer: 'If the service calls another one, put a stub in its place.',
  checkStub: 'If the service needs something from the answer of a stub, put that into its "json".',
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
    'If the runs share a server, such as Redis, start it in "processes" with "helper: true". If they share a file, play them one at a time, and clear it in the setup.',
  workVaries: 'Work is lost or doubled without any fault: of two runs with the same input, one lacks work of the other',
  workRepeats: (input: string) =>
    `Work is doubled without any fault: the service does that of ${input} again and again`,
  findLoop: 'Look for a row that is never marked as done, or for a message that causes itself.',
  findRace:
    'The same input must cause the same work. Look for work that is not awaited, for a race, or for a choice by chance.',
  unhandled: (input: string) => `Stuck without any fault, at ${input}`,
  leavesRecord: (group: string, topic: string, patience: string) =>
    `The record has changed nothing, and after ${patience} group ${group} has not committed it. The records behind it in ${topic} wait too.`,
  poison: (lesson: string) =>
    `Usually a record that can never be handled is retried for ever. Store it as a dead letter and commit its offset. Commit a record that you skip, too. Lesson: ${lesson}`,
  unknownTopic: 'the service waits for a topic that does not exist',
  nameTopic:
    'Its client looks for the topic in the list of all topics, so verify cannot see the name. Declare the topics that the service writes to.',
  refused: (server: 'kafka' | 'postgres', why: string) =>
    `the ${server === 'kafka' ? 'Kafka' : 'PostgreSQL'} client of the service is refused: ${why}`,
  slotNotRead: (source: string) =>
    `The service reads a replication slot (${source}), but this time has not begun to within its start timeout.`,
  readSlotAtStart:
    'The input waits until the slot is read, so the relay must read it from its start. If it is only slow, raise "start-timeout".',
  tooManyRows: (table: string, limit: number) => `the table ${table} has more than ${limit} rows`,
  fewerRows: 'verify compares all rows many times. Let the setup add only the rows that the input needs.',

  unsentOutbox: (table: string) =>
    `The table ${table} looks like an outbox, but without faults it has rows that leave in no event or call. So their relay is not tested.`,
  sentAgain: (topic: string, copies: number) =>
    `Without faults, the service has sent one event to ${topic} ${copies} times.`,
  markFails: 'Usually the relay fails to mark the row, and sends it in every round. If the repeats are meant, say so:',
  relayElsewhere:
    'Start the relay in "processes", and declare its topics in "topics". If it runs elsewhere on purpose, say so.',
  uncommitted: (group: string, topic: string, hasCommitted: boolean) =>
    hasCommitted
      ? `Without faults, group ${group} leaves records of ${topic} uncommitted, so each start reads them again.`
      : `Without faults, group ${group} never commits an offset of ${topic}, so a lost record would come again with each start.`,
  unconfirmed: (source: string) =>
    `Without faults, the relay leaves transactions unconfirmed in its slot (${source}), so a lost event would come again with each start.`,
  confirmsRarely:
    'Let it confirm more often; Kafka Connect has offset.flush.interval.ms for that. If it keeps its position elsewhere, say so.',
  oneCopy:
    'A replication slot has only one reader, so no schedule starts a second copy. To test a consumer with two copies, verify it without the relay.',
  offsetsElsewhere: 'If the consumer keeps its offsets elsewhere, as in a table, say so.',

  topicCreated: (topic: string) =>
    `The service needs the topic ${topic} and does not create it, so verify does. It must exist in production too.`,
  topicWithoutInput: (topic: string) =>
    `The service reads ${topic}, but no record arrives there, so that consumer is not tested.`,
  changedNothing: (input: string, status: number | null) =>
    `No table, topic or stub is changed by ${input}${status === null ? '' : `, which gets status ${status}`}. That is right for a duplicate or a read; otherwise check it.`,
  noSecondRecord: (topic: string) =>
    `No record of ${topic} has another behind it in its partition, so a consumer that skips a failed record would pass.`,
  commitWithoutFault: (table: string) =>
    `A COMMIT that writes only ${table} gets no fault: the service makes it without input too, or not in every run.`,
  opaqueRecords: (topic: string, varies: boolean) =>
    `The values in ${topic} are binary and not Protobuf, so verify cannot tell their fields apart. ${
      varies
        ? 'They differ even between runs without faults, so little is compared: the number of events, their keys and headers, and the UUIDs in them. A wrong amount would pass.'
        : 'They are compared whole, apart from the UUIDs in them.'
    }`,
  noAcks: (topic: string) => `The service produces to ${topic} with acks=0, so it never learns that a record was lost.`,
  noFreePair: (table: string) =>
    `The relay marks no row of ${table}, so it may pass one that commits late. No two inputs can show that: they wait for the same row, or share a partition. Add one about another order or customer, and for records give the topic two partitions.`,
  addRecord: 'Add a second record with the same key and another id.',
  addLine: (file: string) => `Add a second line to ${file}, with another id.`,
  addCause: 'Add an input that causes a second one, with the same key.',
};
