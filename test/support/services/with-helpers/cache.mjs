// A store of keys, like Redis's SETNX and EXISTS: PUT answers 201 for a new key, and GET 404 for a missing one.
import { createServer } from 'node:http';

const keys = new Set();

createServer(({ method, url }, response) => {
  response.writeHead(keys.has(url) ? 200 : method === 'PUT' ? 201 : 404).end();
  if (method === 'PUT') keys.add(url);
}).listen(process.env.PORT, '127.0.0.1');
