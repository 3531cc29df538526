// An instance is named after its process, with a numeric suffix: `billing-2`.

interface NamedProcess {
  readonly name: string;
  readonly instanceOf?: string | undefined;
}

/** The names that `instances: count` declares. */
export function nameInstances(process: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${process}-${index + 1}`);
}

export function withoutInstanceNumber(instance: string): string {
  return instance.replace(/-\d+$/, '');
}

export function isInstanceOf(instance: string, process: string): boolean {
  return instance === process || withoutInstanceNumber(instance) === process;
}

/** The key under `processes` that declares this process. */
export function declaredName({ name, instanceOf }: NamedProcess): string {
  return instanceOf ?? name;
}

/** Finds the process that a key under `processes` declares, or its first instance. */
export function findDeclared<Spec extends NamedProcess>(name: string, processes: readonly Spec[]): Spec | undefined {
  return processes.find((spec) => declaredName(spec) === name);
}

/** Lists one process for each key under `processes`, named after that key. */
export function listDeclared<Spec extends NamedProcess>(processes: readonly Spec[]): Spec[] {
  return processes
    .filter((spec) => !spec.instanceOf || findDeclared(spec.instanceOf, processes) === spec)
    .map((spec) => ({ ...spec, name: declaredName(spec) }));
}

/** Finds the process that an instance runs. A process with exactly that name comes first. */
export function findInstanceSpec<Spec extends NamedProcess>(
  instance: string,
  processes: readonly Spec[],
): Spec | undefined {
  return processes.find(({ name }) => name === instance) ?? findDeclared(withoutInstanceNumber(instance), processes);
}
