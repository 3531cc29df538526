import { Bug } from '../../common/base/assert.ts';
import { openRunFolder, type RunFolder } from '../../common/launch/run-folder.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Service } from '../service-file/service.ts';
import type { Addresses } from './addresses.ts';
import { nonEphemeralRange, PortPool, type PortRange } from './ports.ts';
import { type InstanceListener, ServiceInstance } from './service-instance.ts';

/** Creates service instances. No process or file is left behind after {@link close}, or if this process dies. */
export interface ServiceLauncher {
  /**
   * Allocates ports and writes the files for an instance, but does not start it. A second instance
   * shares the view of the files with the `first`.
   * @throws CannotVerify
   */
  prepare(
    service: Service,
    addresses: Addresses,
    listener: InstanceListener,
    first?: ServiceInstance,
  ): Promise<ServiceInstance>;
  close(): Promise<void>;
}

export interface ServiceLauncherOptions {
  /** The range from which `${port}` is allocated. */
  readonly ports?: PortRange;
  /** The user's environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** @throws CannotVerify if the temporary folder cannot be created. */
export async function openServiceLauncher({
  ports = nonEphemeralRange(),
  env = process.env,
}: ServiceLauncherOptions = {}): Promise<ServiceLauncher> {
  const run = createRunFolder();
  const pool = new PortPool(ports);
  const instances = new Set<ServiceInstance>();
  let instanceCount = 0;
  let closing: Promise<void> | null = null;
  return {
    async prepare(service, addresses, listener, first) {
      if (closing) throw new Bug('the launcher is closed');
      const onClosed = () => void instances.delete(instance);
      const instance: ServiceInstance = new ServiceInstance(service, listener, {
        run,
        name: String(++instanceCount),
        pool,
        userEnv: env,
        onClosed,
      });
      instances.add(instance);
      try {
        await instance.prepare(addresses, first);
      } catch (error) {
        await instance.close();
        throw error;
      }
      return instance;
    },
    close() {
      closing ??= Promise.all([...instances].map((instance) => instance.close())).then(() => run.reaper.close());
      return closing;
    },
  };
}

/** @throws CannotVerify */
export function createRunFolder(): RunFolder {
  try {
    return openRunFolder();
  } catch (error) {
    const { path, message } = error as NodeJS.ErrnoException;
    throw new CannotVerify({ kind: 'setup-failed', step: `mkdir ${path}`, detail: message });
  }
}
