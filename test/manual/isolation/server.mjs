// A TCP port in front of the backend module, for isolationtester. Takes the path of a data directory's tar, and sends
// its port to the parent process.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { Cluster } from '../../../src/servers/postgres/backends/cluster.ts';
import { compilePostgres } from '../../../src/servers/postgres/backends/load-pglite.ts';
import { headerBytes, int32, sizeAt, withHeader } from '../../../src/servers/postgres/framing.ts';
import { serverSettings } from '../../../src/servers/postgres/pglite/bootstrap.ts';
import { readTar } from '../../../src/servers/postgres/pglite/tar.ts';
import { literal } from '../../../src/servers/postgres/sql/quote.ts';

const requestCodes = { cancel: 80877102, tls: 80877103, gss: 80877104 };

/** No timer fires by itself, so waiting backends get SIGALRM this often. */
const alarmMilliseconds = 100;

const cluster = await Cluster.start({
  module: await compilePostgres(),
  dataFiles: readTar(readFileSync(process.argv[2])),
  // One spec recurses deeply. The last two settings are those of pg_regress.
  settings: [...serverSettings, 'max_stack_depth=500kB', 'max_prepared_transactions=2', "datestyle='Postgres, MDY'"],
  maxBackends: 20,
});
cluster.first.setVisible(false);

/** The socket of each backend. */
const sockets = new Map();

function resumeAll() {
  for (;;) {
    const next = [...sockets.keys()].find((backend) => backend.canResume);
    if (!next) break;
    next.resume();
  }
  for (const [backend, socket] of sockets) {
    if (!backend.hasExited) continue;
    sockets.delete(backend);
    socket.end();
  }
}

function message(type, ...fields) {
  return Buffer.concat(withHeader(type, fields));
}

/** Returns the new backend, or null if the packet starts no session. */
function handleStartup(socket, packet) {
  const code = packet.readInt32BE(4);
  if (code === requestCodes.tls || code === requestCodes.gss) {
    socket.write('N');
    return null;
  }
  if (code === requestCodes.cancel) {
    [...sockets.keys()].find(({ pid }) => pid === packet.readInt32BE(8))?.signal('SIGINT');
    socket.end();
    return null;
  }
  const backend = cluster.fork();
  sockets.set(backend, socket);
  const [, name = ''] = /\0application_name\0([^\0]*)/.exec(packet.toString()) ?? [];
  backend.send(message('Q', Buffer.from(`SET application_name = ${literal(name)}\0`)), { onData: () => {} }, false);
  socket.write(message('R', int32(0)));
  socket.write(message('S', Buffer.from('server_version\x0019.0\0')));
  socket.write(message('K', int32(backend.pid), int32(0)));
  socket.write(message('Z', Buffer.from('I')));
  return backend;
}

/** The length of the first batch of messages that ends in Query or Sync; 0 if it is incomplete. */
function batchLength(bytes) {
  for (let end = 0; end + headerBytes <= bytes.length;) {
    const type = String.fromCharCode(bytes[end]);
    end += sizeAt(bytes, end);
    if (end <= bytes.length && 'QS'.includes(type)) return end;
  }
  return 0;
}

function serve(socket) {
  const client = { onData: (bytes) => socket.write(Buffer.from(bytes)) };
  let backend = null;
  let pending = Buffer.alloc(0);
  socket.on('error', () => {});
  socket.on('close', () => {
    if (backend && !backend.hasExited) backend.terminate();
    resumeAll();
  });
  socket.on('data', (data) => {
    if (backend) pending = Buffer.concat([pending, data]);
    else backend = handleStartup(socket, data);
    for (let length = batchLength(pending); length > 0 && !backend.hasExited; length = batchLength(pending)) {
      backend.send(pending.subarray(0, length), client, true);
      pending = pending.subarray(length);
    }
    resumeAll();
  });
}

setInterval(() => {
  for (const backend of sockets.keys()) if (backend.isWaiting) backend.signal('SIGALRM');
  resumeAll();
}, alarmMilliseconds);
process.on('disconnect', () => process.exit());

const server = createServer({ noDelay: true }, serve);
server.listen(0, '127.0.0.1', () => process.send(Object(server.address()).port));
