import type { PartitionOffset } from '../../common/model/record.ts';

/** The client's side of an in-memory connection to the broker. Use both sides only inside the sandbox. */
export interface KafkaPeer {
  /** Sends one reply, including its size. */
  send(frame: Uint8Array): void;
  hangUp(): void;
}

/** The broker's side. */
export interface KafkaConnection {
  /** Takes one request, without its size. */
  receive(frame: Buffer): void;
  /** Call it when the client has closed the socket. */
  close(): void;
}

/** A call of `consumer.seek()`. */
export interface Seek extends PartitionOffset {
  readonly location: string | null;
}
