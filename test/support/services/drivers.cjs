// kafkajs and pg for the test services. Each schedule starts a service, and loading these packages file by file is
// most of each start, so they load from one cached, precompiled bundle.

const { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { Script } = require('node:vm');

const cacheKey = [
  statSync(__filename).mtimeMs,
  require('kafkajs/package.json').version,
  require('pg/package.json').version,
  process.version,
];
const folder = join(__dirname, '../../../node_modules/.cache/test-drivers', cacheKey.join('-'));

/** Several services may start at once, so the file appears atomically. */
function store(name, content) {
  const temporary = join(folder, `${name}.${process.pid}`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(temporary, content);
  renameSync(temporary, join(folder, name));
}

function bundle() {
  const contents = `
    exports.kafkajs = require('kafkajs');
    exports.RequestQueue = require('kafkajs/src/network/requestQueue');
    exports.pg = require('pg');`;
  const { outputFiles } = require('esbuild').buildSync({
    stdin: { contents, resolveDir: __dirname },
    bundle: true,
    platform: 'node',
    write: false,
  });
  return `(exports, require) => {${outputFiles[0].text}}`;
}

function load() {
  const isCached = existsSync(join(folder, 'bundle.bin'));
  if (!isCached) store('bundle.js', bundle());
  const filename = join(folder, 'bundle.js');
  const cachedData = isCached ? readFileSync(join(folder, 'bundle.bin')) : undefined;
  const script = new Script(readFileSync(filename, 'utf8'), { filename, cachedData });
  const loaded = {};
  script.runInThisContext()(loaded, require);
  if (!isCached) store('bundle.bin', script.createCachedData());
  return loaded;
}

const { kafkajs, RequestQueue, pg } = load();

// kafkajs 2.2.4 checks each connection's request queue every millisecond, even while it is empty.
const { scheduleCheckPendingRequests } = RequestQueue.prototype;
RequestQueue.prototype.scheduleCheckPendingRequests = function () {
  if (this.pending.length > 0) scheduleCheckPendingRequests.call(this);
};

module.exports = { kafkajs, pg };
