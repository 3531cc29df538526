/**
 * Builds a unique key for a session. `number` distinguishes sessions that are open under the same name at the same
 * time.
 */
export function sessionKey(database: string, name: string, number: number): string {
  return JSON.stringify([database, name, number]);
}

function parseKey(key: string): [database: string, name: string, number: number] {
  return JSON.parse(key);
}

export function databaseOfKey(key: string): string {
  const [database] = parseKey(key);
  return database;
}

export function nameOfKey(key: string): string {
  const [, name] = parseKey(key);
  return name;
}

export function numberOfKey(key: string): number {
  const [, , number] = parseKey(key);
  return number;
}
