// A small service for `inbox-sim verify`, written right and in the usual wrong ways.
//
//   node shop.mjs MODE [MILLISECONDS]
//
// It reads DATABASE_URL and KAFKA_BROKERS, and creates its tables. The modes of consumers.mjs and copier.mjs reserve stock
// for records of `orders` such as {"id": "e1", "product": "tea", "amount": 2}. Those of api.mjs listen on PORT, take POST /orders
// with {"customer": "anna"}, and publish to `order-events`.
import { apis, serve } from './api.mjs';
import { consume, consumers } from './consumers.mjs';
import { copiers, copy } from './copier.mjs';

const [mode = '', milliseconds] = process.argv.slice(2);

if (Object.hasOwn(consumers, mode)) await consume(consumers[mode], Number(milliseconds ?? 1000));
else if (Object.hasOwn(copiers, mode)) await copy(copiers[mode]);
else if (Object.hasOwn(apis, mode)) await serve(apis[mode], Number(milliseconds ?? 50));
else {
  console.error(`Usage: node shop.mjs ${Object.keys({ ...consumers, ...copiers, ...apis }).join('|')} [MILLISECONDS]`);
  process.exit(2);
}
