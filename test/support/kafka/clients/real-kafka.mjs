// One real Kafka broker on loopback, from Maven.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { kafkaCommand } from './builds.mjs';

/** Metadata v4 for no topics, with its size. */
const metadataRequest = Buffer.from('0000000f 0003 0004 00000001 ffff 00000000 00'.replaceAll(' ', ''), 'hex');

export async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => Object(server.address()).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** Waits until the broker that `child` runs has answered a Metadata request. */
export async function firstAnswer(child, brokers) {
  const [host, port] = brokers.split(':');
  const signal = AbortSignal.timeout(120_000);
  for (;;) {
    if (child.exitCode !== null) throw new Error(`The broker at ${brokers} exited with ${child.exitCode}.`);
    if (signal.aborted) throw new Error(`The broker at ${brokers} has not answered in two minutes.`);
    const socket = connect(Number(port), host);
    socket.write(metadataRequest);
    try {
      return await once(socket, 'data', { signal });
    } catch {
      await sleep(10);
    } finally {
      socket.destroy();
    }
  }
}

/** Formats a broker's storage in `folder`. Returns a function that starts it, each time without topics. */
export async function prepareKafka(folder) {
  const [port, controller] = await freePorts(2);
  const home = mkdtempSync(join(folder, 'kafka-'));
  const [properties, data, formatted] = ['server.properties', 'data', 'formatted'].map((name) => join(home, name));
  const brokers = `127.0.0.1:${port}`;
  const settings = {
    'process.roles': 'broker,controller',
    'node.id': 1,
    'controller.quorum.voters': `1@127.0.0.1:${controller}`,
    'controller.listener.names': 'CONTROLLER',
    listeners: `PLAINTEXT://${brokers},CONTROLLER://127.0.0.1:${controller}`,
    'log.dirs': data,
    'offsets.topic.replication.factor': 1,
    'offsets.topic.num.partitions': 1,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.min.isr': 1,
    'transaction.state.log.num.partitions': 1,
    'group.initial.rebalance.delay.ms': 0,
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(properties, lines.join(''));
  const [java, ...storageTool] = kafkaCommand('kafka.tools.StorageTool');
  execFileSync(java, [...storageTool, 'format', '--cluster-id', 'aW5ib3gtc2ltLWthZmthIQ', '--config', properties]);
  cpSync(data, formatted, { recursive: true });
  const [, ...server] = kafkaCommand('kafka.Kafka');

  return async () => {
    rmSync(data, { recursive: true });
    cpSync(formatted, data, { recursive: true });
    const begun = performance.now();
    const child = spawn(java, [...server, properties], { stdio: ['ignore', 'ignore', 'inherit'] });
    const closed = once(child, 'close');
    const kill = () => child.kill('SIGKILL');
    process.on('exit', kill);
    await firstAnswer(child, brokers);
    const stop = async () => {
      process.off('exit', kill);
      kill();
      await closed;
    };
    return { brokers, pid: child.pid, milliseconds: performance.now() - begun, stop };
  };
}
