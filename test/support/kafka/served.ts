import { spawn } from 'node:child_process';
import { onTestFinished } from 'vitest';
import { createBatch } from '../../../src/servers/kafka/protocol/record-text.ts';
import type { Address } from '../../../src/servers/wire/kafka/cluster.ts';
import { encodeBatches } from '../../../src/servers/wire/kafka/codec/batches.ts';
import { errorName } from '../../../src/servers/wire/kafka/codec/error-codes.ts';
import { bin } from '../built.ts';
import { ended, pathWithInboxSim } from '../cli.ts';
import { rawClient } from './scripted-cluster.ts';

export function addressIn(output: string): Address {
  return { host: '127.0.0.1', port: Number(/KAFKA_BROKERS=127\.0\.0\.1:(\d+)\n/.exec(output)?.[1]) };
}

/** The lines without their times, and with every port as PORT. */
export function linesOf(output: string): string[] {
  return output
    .replaceAll(/^\d\d:\d\d:\d\d /gm, '')
    .replaceAll(/(?<=127\.0\.0\.1:)\d+/g, 'PORT')
    .trimEnd()
    .split('\n');
}

/** Starts `serve` in a new process, with pipes, and waits for its address. */
export async function served(args: readonly string[], nodeArgs: readonly string[] = []) {
  const child = spawn(process.execPath, [...nodeArgs, bin, 'serve', ...args], { env: { PATH: pathWithInboxSim } });
  onTestFinished(() => void child.kill('SIGKILL'));
  const end = ended(child);
  let unread = '';
  let wake = () => {};
  child.stdout.on('data', (text: string) => {
    unread += text;
    wake();
  });
  /** Waits for `pattern`, and returns the output since the last call. */
  async function shown(pattern: RegExp): Promise<string> {
    while (!pattern.test(unread)) {
      const early = await Promise.race([end, new Promise<void>((resolve) => (wake = resolve))]);
      if (early && !pattern.test(unread)) throw new Error(`serve has ended: ${JSON.stringify(early)}`);
    }
    const text = unread;
    unread = '';
    return text;
  }
  const opening = await shown(/^KAFKA_BROKERS=.*\n/);
  const address = addressIn(opening);
  const command = (line: string) => {
    child.stdin.write(`${line}\n`);
    return shown(/ [»✗] .*\n/);
  };
  const stop = (signal: NodeJS.Signals = 'SIGINT') => {
    child.kill(signal);
    return end;
  };
  return { child, opening, address, end, shown, command, stop };
}

/** Each call takes a new connection, and returns the error's name, null for none, or `lost`. */
export function clientOf(address: Address, clientId = 'app') {
  const resultOf = (part: { readonly errorCode: number } | undefined) => (part ? errorName(part.errorCode) : 'lost');
  return {
    async produce(name: string, value: string) {
      const records = encodeBatches([createBatch({ key: null, value, headers: [] }, Date.now())]);
      const body = { acks: -1, timeoutMs: 5000, topicData: [{ name, partitionData: [{ index: 0, records }] }] };
      const reply = await (await rawClient(address, clientId)).ask('Produce', body, 9);
      return resultOf(reply?.responses[0]?.partitionResponses[0]);
    },
    async commit(groupId: string, name: string, committedOffset: number) {
      const body = { groupId, topics: [{ name, partitions: [{ partitionIndex: 0, committedOffset }] }] };
      const reply = await (await rawClient(address, clientId)).ask('OffsetCommit', body, 8);
      return resultOf(reply?.topics[0]?.partitions[0]);
    },
    /** Becomes a member, without waiting for the rebalance. */
    async join(groupId: string) {
      const protocols = [{ name: 'range', metadata: new Uint8Array() }];
      const body = {
        groupId,
        sessionTimeoutMs: 60_000,
        rebalanceTimeoutMs: 60_000,
        protocolType: 'consumer',
        protocols,
      };
      (await rawClient(address, clientId)).write('JoinGroup', body, 3);
    },
  };
}
