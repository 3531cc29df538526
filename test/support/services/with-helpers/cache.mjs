// A store of keys, like Redis's SETNX and EXISTS: PUT answers 201 for a new key, and GET 404 for a missing one.
import { createServer } from 'node:http';

const keys = new Set();

createServer(({ method, url }, response) => {
  const statusIfMissing = method === 'PUT' ? 201 : 404;
  response.writeHead(keys.has(url) ? 200 : statusIfMissing).end();
  if (method === 'PUT') keys.add(url);
}).listen(process.env.PORT, '127.0.0.1');
