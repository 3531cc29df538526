// Places an order, and with `pay` pays it in a second request: node client.mjs URL CUSTOMER [pay]
const [url, customer, pays] = process.argv.slice(2);

async function post(path, body) {
  const response = await fetch(url + path, { method: 'POST', body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

const order = await post('/orders', { customer, amount: 70 });
if (pays) await post(`/orders/${order.id}/pay`, {});
console.log(JSON.stringify(order));
