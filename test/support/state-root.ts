// Global setup. Creates the folder in which the tested commands save progress, and removes it afterwards.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export default function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-state-'));
  process.env.INBOX_SIM_TEST_STATE = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}
