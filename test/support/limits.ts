import { onTestFinished } from 'vitest';

/** Changes a group of `limits` until the test ends. */
export function withLimits<Group extends object>(group: Group, changes: { [Name in keyof Group]?: number }): void {
  const original = { ...group };
  Object.assign(group, changes);
  onTestFinished(() => void Object.assign(group, original));
}
