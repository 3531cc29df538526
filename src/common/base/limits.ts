/** The limits of inbox-sim. Each is a maximum unless it says otherwise. */
export const limits = {
  /** Checked before the file is read. */
  scenarioBytes: 2 * 1024 * 1024,
  /** A stored trace that `open` shows. */
  traceBytes: 64 * 1024 * 1024,
  /** A larger HTML file is written with a warning. */
  pageBytes: 300_000,
  /** Checked before the YAML tree is built: the parser is recursive, and deep nesting could crash the process. */
  scenarioDepthLevels: 100,
  /** Per scenario, counted separately for errors and warnings. So many errors usually have one cause. */
  diagnostics: 500,
  /** Summed over all branches; shared steps count once per branch. */
  steps: 100_000,
  /** Under `variants`, included files too. */
  variants: 50,
  /** Answers to a quiz question: the user picks one with a single digit. */
  answers: 9,
  /** Per scenario. */
  databases: 8,
  /** Files and subfolders in a folder of migrations. */
  migrationFolderEntries: 10_000,
  /** The `count` of a step that produces events. */
  eventsPerProduce: 100_000,
  /** The `records` of all topics together. */
  initialRecords: 100_000,
  recordsPerFetch: 10_000,
  /** Units of work of a process that runs until idle. */
  unitsPerStep: 1_000_000,
  /** A process that runs until idle gives up after this many unknown outcomes in a row for one record. */
  attemptsPerRecord: 10,
  /** Virtual time that consumer groups get at the end of a run to finish rebalancing. */
  settlingMilliseconds: 3_600_000,
  explore: {
    /** Failed attempts at one record without an injected fault. More attempts would show nothing new. */
    failedAttempts: 2,
    /** A longer schedule counts as endless. */
    moves: 500,
    /** Each state takes more than a kilobyte of memory. */
    states: 250_000,
    /** The search can be interrupted after each batch of this many states. */
    statesPerSearch: 20_000,
    /** Queries collected into one batch: queries from nearby states are cheaper together. */
    queriesPerBatch: 32,
    /** Schedules tried as a counterexample, shortest first. */
    counterexampleCandidates: 200,
    /** Candidates played to shorten a counterexample without the caches. */
    shorteningRuns: 80,
  },
  ownProgram: {
    /** Until the program first connects or answers. A first compile takes long. */
    startMilliseconds: 60_000,
    /** Per record, without the time in which the program waits for the database. */
    answerMilliseconds: 10_000,
    /** The last lines kept. Standard error needs room for a stack trace below its message. */
    logLines: { stdout: 20, stderr: 50 },
    /** How many errors of one record restart that time. */
    pausesAfterErrors: 5,
    /** Real time in which another answer turns a line `rejected: TEXT` into a line of the log. */
    rejectionMilliseconds: 100,
    lineChars: 1000,
    /** Statements for one record, and how many of them may fail. */
    statements: 1000,
    errors: 25,
    /** Multiplies both limits for the statements that are not the handler's. */
    hiddenFactor: 10,
    /** Real time to end a transaction after the answer. */
    cleanUpMilliseconds: 1000,
    /** Real time to release a lock that another connection of the program waits for. */
    selfBlockMilliseconds: 1000,
    /** Real time to open a new connection before a record comes again. */
    reconnectMilliseconds: 1000,
    /** Real time for which the handler waits for the end of a transaction in the background. */
    otherTransactionMilliseconds: 300,
    /** Real time for which a statement waits if the embedded PostgreSQL cannot run it beside the handler's transaction. */
    backgroundWaitMilliseconds: 5000,
  },
  /** Default resource limits for PostgreSQL. */
  engine: {
    statementMilliseconds: 5000,
    /** Counts only the time in which PostgreSQL is busy. */
    scenarioMilliseconds: 30_000,
    /** For the whole process. PostgreSQL in WASM never releases memory. */
    residentBytes: 1536 * 1024 * 1024,
    rowsPerAnswer: 10_000,
    answerBytes: 16 * 1024 * 1024,
  },
  /** The PGlite thread is replaced at either limit: every table and every change leaves some garbage in it. */
  databasesPerThread: 500,
  resetsPerThread: 5000,
  /** How far the virtual clock can advance. */
  clockDays: 36_525,
  /** Per topic. */
  partitions: 1024,
  /** Per topic. */
  replicas: 9,
  /** A fault can target the nth occurrence of an operation in a step, up to this n. */
  faultOccurrence: 1_000_000,
  /** Kafka's default for `offset.metadata.max.bytes`. */
  offsetMetadataChars: 4096,
  /** Kafka's default for `batch.size`: after this many bytes, records without a key go to another partition. */
  producerBatchBytes: 16_384,
  /** Kept per violated invariant; the first piece is usually enough. */
  evidencePieces: 10,
  /** How much the text report shows. It counts or summarises the rest. */
  report: {
    /** Per table. */
    rows: 12,
    /** Per partition. */
    records: 6,
    /** Units of work per step. */
    units: 4,
    /** Changed partitions per step. */
    partitions: 8,
    /** Lines about consumer positions per step. */
    positions: 8,
    /** Per violated invariant. */
    evidence: 10,
    /** Lines per diff of expected and actual. */
    differences: 40,
    /** Context lines around a difference. */
    alike: 3,
    /** Pairs of lines that a diff compares. */
    comparedPairs: 1_000_000,
    /** Unmet step expectations repeated in the summary. */
    unmet: 10,
    /** Length of an expected or actual value in that summary. */
    unmetChars: 60,
    /** Width of the SQL line that an error points at. */
    statementColumns: 80,
    /** Length of a cell, key or header. */
    valueChars: 300,
    /** Length of a longer text: a statement, a record, a sentence. */
    passageChars: 1000,
  },
  /** Per table in the text report: cli-table3 lays it out synchronously, which blocks Ctrl-C. */
  tableChars: 10_000,
  /** Per file; the rest are only counted. */
  shownDiagnostics: 200,
  /** Valid names that a diagnostic lists if none is similar to the wrong one. */
  shownNames: 30,
  /** Length of a diagnostic's message, which may quote the scenario. */
  sentenceChars: 1000,
  /** Length of the wrong value that a diagnostic quotes. */
  foundChars: 60,
  /** Width of a diagnostic's code frame if the terminal width is unknown. */
  frameColumns: 80,
  /** Longer lines are hard to read, however wide the terminal is. */
  widestColumns: 120,
  /** The minimum layout width; a narrower terminal wraps lines. */
  minimumColumns: 40,
} as const;
