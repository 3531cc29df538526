// Sends an amount to the wallet for each number, and a record for each other word: node teller.mjs URL 100 e1 -30
import { connectProducer, publish } from '../kafka.mjs';

const [url, ...steps] = process.argv.slice(2);

for (const step of steps) {
  const amount = Number(step);
  if (Number.isNaN(amount)) await connectProducer().then(() => publish('in', null, { id: step }));
  else if (!(await fetch(url, { method: 'POST', body: JSON.stringify({ amount }) })).ok) process.exit(1);
}
process.exit(0);
