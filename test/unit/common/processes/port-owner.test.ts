import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { identifyTree, ProcessTree } from '../../../../src/common/processes/process-tree.ts';

function startTree(command: string): ProcessTree {
  const child = spawn('/bin/sh', ['-c', command], { detached: true, stdio: 'ignore' });
  const tree = new ProcessTree(identifyTree(child.pid!, `mark-${child.pid}`));
  onTestFinished(() => tree.kill());
  return tree;
}

test('a connection belongs to the tree whose descendant opened it', { tags: 'linux' }, async () => {
  const server = createServer((socket) => socket.on('error', () => {}));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const client = startTree(`"${process.execPath}" -e "net.connect(${port}, '127.0.0.1')"; true`);
  const bystander = startTree('sleep 60');
  const [{ remotePort }] = (await once(server, 'connection')) as [Socket];
  expect({
    client: client.ownsPort(remotePort!),
    bystander: bystander.ownsPort(remotePort!),
    remoteEnd: client.ownsPort(port),
    withoutProc: new ProcessTree({ ...client.root, started: null }).ownsPort(remotePort!),
  }).toEqual({ client: true, bystander: false, remoteEnd: false, withoutProc: false });
});
