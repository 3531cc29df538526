// Tells the ports on which a broker serves Kafka clients from its others, such as those for JMX and the controller.

import type { Container } from './compose.ts';
import type { PrivateValues } from './private-values.ts';

const advertisedOption = /--advertise-kafka-addr[ =]+(\S+)/g;

/** Returns the revealed ports, published or not, that are known to serve no Kafka clients. */
export function findOtherBrokerPorts(
  { env, words, ports, targetPorts }: Container,
  values: PrivateValues,
): Set<string> {
  const readVariables = (pattern: RegExp) =>
    [...env].flatMap(([name, value]) => (pattern.test(name) ? values.reveal(value) : []));
  const options = [...values.reveal(words.join(' ')).matchAll(advertisedOption)].map(([, addresses = '']) => addresses);
  const listeners = [...readVariables(/ADVERTISED_LISTENERS$/), ...options].join(',');
  const advertised = new Set(listeners.match(/(?<=:)\d+/g));
  // A published port may be advertised under its number on the host, or under that in the container.
  const clientPorts = new Set(advertised);
  for (const [published, target] of targetPorts)
    if (advertised.has(published) || advertised.has(target)) clientPorts.add(published).add(target);
  const candidates = [...readVariables(/JMX_PORT$/), ...(advertised.size > 0 ? ports.keys() : [])];
  const others = new Set(candidates.filter((port) => !clientPorts.has(port)));
  for (const [published, target] of targetPorts) if (others.has(target)) others.add(published);
  return others;
}
