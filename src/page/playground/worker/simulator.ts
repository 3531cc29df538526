// The entry point of the simulator's worker. PostgreSQL runs in a second one, so this one can stop a runaway statement.

import { enableYielding } from '../../../common/base/event-loop.ts';
import { assets } from './files.ts';
import { browserHost } from './host.ts';
import { type Assets, type EndReason, type FromSimulator, SimulatorStopped, type ToSimulator } from './messages.ts';
import { adaptAdviceToPage } from './page-advice.ts';
import { RunningCall } from './running-call.ts';
import { removeNetwork, scope } from './sandbox.ts';
import { SharedPostgres } from './shared-postgres.ts';

const calls = new Map<number, RunningCall>();
const downloads = new Map<number, (result: Assets | EndReason) => void>();
let lastDownloadId = 0;

const send = (message: FromSimulator) => scope.postMessage(message);
const postgres = new SharedPostgres(download, (state) => send({ kind: 'postgres', state }));

async function download(wanted: readonly string[]): Promise<void> {
  const names = [...new Set(wanted)].filter((name) => !assets.has(name));
  if (names.length === 0) return;
  const id = ++lastDownloadId;
  send({ kind: 'download', id, names });
  const result = await new Promise<Assets | EndReason>((resolve) => downloads.set(id, resolve));
  downloads.delete(id);
  if (typeof result === 'string') throw new SimulatorStopped(result);
  for (const [name, bytes] of result) assets.set(name, bytes);
}

removeNetwork();
enableYielding(browserHost);
adaptAdviceToPage();

scope.onmessage = ({ data: message }: MessageEvent<ToSimulator>) => {
  switch (message.kind) {
    case 'call': {
      const call = new RunningCall(message, postgres, send);
      calls.set(message.id, call);
      return call.run().finally(() => calls.delete(message.id));
    }
    case 'abort':
      return calls.get(message.id)?.abort();
    case 'downloaded':
      return downloads.get(message.id)?.(message.assets);
    case 'start':
      // A failure reaches the page through the PostgreSQL state message.
      return postgres.acquire({}, Promise.resolve()).catch(() => {});
    case 'ping':
      return send({ kind: 'pong' });
  }
};
