import { fileErrorText } from '../common/messages/common-messages.ts';
import { UsageError } from '../common/model/errors.ts';
import { type KafkaPort, openKafkaPort, type PortOptions } from '../servers/wire/kafka/port.ts';
import type { PortEvent } from '../servers/wire/kafka/port-event.ts';
import type { Backend } from './backend.ts';
import type { ServeWording } from './messages/serve.en.ts';

export interface ListenOptions {
  /** 0 picks a free port. */
  readonly port: number;
  /** The name of the flag or option that sets the port, for error messages. */
  readonly portOption: string;
  readonly words: ServeWording;
}

/** The `portOption` of `startKafka()` and `startPostgres()`. */
export const portOption = '"port"';

/** @throws UsageError if the port is unavailable. The backend is then closed. */
export async function openBackendPort(
  backend: Backend,
  options: ListenOptions & Pick<PortOptions, 'credentials'>,
  report: (event: PortEvent) => void,
  onRequest?: PortOptions['onRequest'],
): Promise<KafkaPort> {
  const onEvent = (event: PortEvent) => {
    backend.observe(event);
    report(event);
  };
  try {
    const { port, credentials } = options;
    return await openKafkaPort({ port, cluster: backend.cluster, onEvent, onRequest, credentials });
  } catch (error) {
    await backend.cluster.close();
    throw explainListenError(error, options);
  }
}

/** Converts a failure to listen into a UsageError, and returns any other error unchanged. */
export function explainListenError(error: unknown, options: ListenOptions): unknown {
  const { syscall } = error as NodeJS.ErrnoException;
  if (syscall !== 'listen') return error;
  return new UsageError(options.words.cannotListen(options.port, fileErrorText(error), options.portOption));
}
