/** Selects one process's lines from the log of a service with several processes, where each line starts with a name. */
export function selectProcessLines(log: readonly string[], process: string): string[] {
  return log.filter((line) => line.startsWith(`${process}: `));
}
