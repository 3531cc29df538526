/** Messages about the isolation of a user's program, which `verify`, `check` and `--program` share. */
export const isolation = {
  keepWritesHelp: 'keep what your program writes to this file or folder (repeatable)',
  missingKeptPath: 'This path does not exist; create the file or folder first.',
  remoteAddress: 'the IP address of another machine',
  localPort: 'a localhost port that belongs to no test server',
  unprotected: (folders: string) => `Cannot protect ${folders}: what your program changes there is real.`,
  overlayError: 'file protection made an operation fail',
  overlayLimits:
    "This is a limit of isolation, and not a bug in your code. A program cannot rename a folder that already existed or a path that is kept, change another owner's file, or rename a file from $TMPDIR into your folders.",
  overlayWayOut:
    'Add --keep-writes with the folder that contains that path; changes in it are then real. Instead of using $TMPDIR, create a temporary file beside its target. Or turn isolation off with --no-isolate.',
  survivedOverlayError: (line: string) => `Your program printed an error that file protection may have caused: ${line}`,
};
