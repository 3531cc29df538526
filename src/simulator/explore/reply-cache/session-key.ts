/**
 * Builds a unique key for a session. `number` distinguishes sessions that are open under the same name at the same
 * time.
 */
export function sessionKey(database: string, name: string, number: number): string {
  return JSON.stringify([database, name, number]);
}

export function databaseOfKey(key: string): string {
  return (JSON.parse(key) as [string, string, number])[0];
}

export function nameOfKey(key: string): string {
  return (JSON.parse(key) as [string, string, number])[1];
}

export function numberOfKey(key: string): number {
  return (JSON.parse(key) as [string, string, number])[2];
}
