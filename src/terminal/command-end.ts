const cleanUps: (() => Promise<void>)[] = [];

/** Registers `cleanUp` to run when the current command returns or throws. */
export function onCommandEnd(cleanUp: () => Promise<void>): void {
  cleanUps.push(cleanUp);
}

export async function endCommand(): Promise<void> {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
}
