// Preloaded into a service, it limits each pool to one connection.
const pg = require('pg');

pg.Pool = class extends pg.Pool {
  constructor(options) {
    super({ ...options, max: 1 });
  }
};
