/** Messages about the isolation of a user's program, which `verify`, `check` and `--program` share. */
export const isolation = {
  keepWritesHelp: 'keep what your program writes to this file or folder (repeatable)',
  missingKeptPath: 'This path does not exist; create the file or folder first.',
  remoteAddress: 'the IP address of another machine',
  localPort: 'a localhost port that belongs to no test server',
  unprotected: (folders: string) => `Cannot protect ${folders}: what your program changes there is real.`,
  overlayError: 'file protection made an operation fail',
  overlayLimits:
    "This is a limit of isolation, and not a bug in your code. In a protected folder, a program cannot rename an existing folder, rename a file to or from another place, or change another owner's file.",
  overlayWayOut: 'To let its changes there be real, add --keep-writes FOLDER. Or turn isolation off with --no-isolate.',
};
