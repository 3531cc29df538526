// A student cannot repair a stored value that the page cannot read, so it is copied aside before it is replaced.

export type ValueCheck = (value: unknown) => boolean;

export const copyPrefix = 'inbox-sim:unreadable:';

/** A missing value is readable. */
export function isReadable(json: string | null, isValid: ValueCheck): boolean {
  try {
    return json === null || isValid(JSON.parse(json));
  } catch {
    return false;
  }
}

/** @throws the browser's error. The earlier value then stays in place. */
export function replaceValue(
  storage: Pick<Storage, 'getItem' | 'setItem'>,
  key: string,
  json: string,
  isValid: ValueCheck,
): void {
  const earlier = storage.getItem(key);
  if (earlier !== null && !isReadable(earlier, isValid)) {
    const copyKey = (number: number) => `${copyPrefix}${key}:${number}`;
    let number = 1;
    while (![null, earlier].includes(storage.getItem(copyKey(number)))) number++;
    storage.setItem(copyKey(number), earlier);
  }
  storage.setItem(key, json);
}
