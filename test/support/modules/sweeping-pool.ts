/** Like the pool of Knex, it looks for idle connections on an interval. A service's folder needs these files. */
export const sweepingPool = {
  'node_modules/sweeping-pool/index.js': `
    module.exports = (pg, min) => {
      const idle = [];
      let open = 0;
      let sweeper = null;
      function sweep() {
        const now = Date.now();
        while (idle.length > min && now - idle[0].since >= 1000) {
          idle.shift().client.end();
          open--;
        }
        if (open === 0) sweeper = clearInterval(sweeper);
      }
      async function openClient() {
        const client = new pg.Client(process.env.DATABASE_URL).on('error', () => {});
        client.release = () => idle.push({ client, since: Date.now() });
        await client.connect();
        open++;
        sweeper ??= setInterval(sweep, 1000);
        return client;
      }
      return { connect: async () => idle.pop()?.client ?? openClient() };
    };`,
};
