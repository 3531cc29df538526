// An additional instance is named after its process, with a numeric suffix: `billing-2`.

export function isInstanceOf(instance: string, process: string): boolean {
  return instance === process || instance.replace(/-\d+$/, '') === process;
}

/** Finds the process that an instance runs. A process with exactly that name comes first. */
export function findInstanceSpec<Spec extends { readonly name: string }>(
  instance: string,
  processes: readonly Spec[],
): Spec | undefined {
  return processes.find(({ name }) => name === instance) ?? processes.find(({ name }) => isInstanceOf(instance, name));
}
