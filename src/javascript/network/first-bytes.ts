// Recognizes a client by its first message. In both protocols, that starts with its size.

export type Protocol = 'postgres' | 'postgres-tls' | 'kafka';

const postgresVersion = 196_608;
const cancelRequest = 80_877_102;
const sslRequest = 80_877_103;
/** The size, the API key and version, the correlation id, and the length of the client id. */
const kafkaHeaderBytes = 14;
const maxKafkaKeyOrVersion = 127;

/** Returns null for another protocol, or if more bytes are needed. */
export function recognizeProtocol(bytes: Buffer): Protocol | null {
  if (bytes.length < 8 || bytes.length < bytes.readUInt32BE(0)) return null;
  const code = bytes.readUInt32BE(4);
  if (code === sslRequest) return 'postgres-tls';
  // Kafka's Metadata v0 has the same code, but then a small number instead of the name of a parameter.
  if (code === cancelRequest || (code === postgresVersion && bytes[8])) return 'postgres';
  if (bytes.length < kafkaHeaderBytes) return null;
  const hasApi = Math.max(bytes.readUInt16BE(4), bytes.readUInt16BE(6)) <= maxKafkaKeyOrVersion;
  const clientIdBytes = bytes.readInt16BE(12);
  const hasClientId = clientIdBytes >= -1 && kafkaHeaderBytes + clientIdBytes <= 4 + bytes.readUInt32BE(0);
  return hasApi && hasClientId ? 'kafka' : null;
}
