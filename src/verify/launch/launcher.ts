import { join } from 'node:path';
import { Bug } from '../../common/base/assert.ts';
import type { Service } from '../service-file/service.ts';
import type { Addresses } from './addresses.ts';
import { nonEphemeralRange, PortPool, type PortRange } from './ports.ts';
import { openRunFolder } from './run-folder.ts';
import { type InstanceListener, ServiceInstance } from './service-instance.ts';

/** Creates service instances. No process or file is left behind after {@link close}, or if this process dies. */
export interface Launcher {
  /**
   * Allocates ports and writes the files for an instance, but does not start it.
   * @throws CannotVerify
   */
  prepare(service: Service, addresses: Addresses, listener: InstanceListener): Promise<ServiceInstance>;
  close(): Promise<void>;
}

export interface LauncherOptions {
  /** The range from which `${port}` is allocated. */
  readonly ports?: PortRange;
  /** The user's environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** @throws CannotVerify if the temporary folder cannot be created. */
export async function openLauncher({
  ports = nonEphemeralRange(),
  env = process.env,
}: LauncherOptions = {}): Promise<Launcher> {
  const { folder: runFolder, reaper } = openRunFolder();
  const pool = new PortPool(ports);
  const instances = new Set<ServiceInstance>();
  let instanceCount = 0;
  let closing: Promise<void> | null = null;
  return {
    async prepare(service, addresses, listener) {
      if (closing) throw new Bug('the launcher is closed');
      const folder = join(runFolder, String(++instanceCount));
      const onClosed = () => void instances.delete(instance);
      const instance: ServiceInstance = new ServiceInstance(service, listener, {
        folder,
        reaper,
        pool,
        userEnv: env,
        onClosed,
      });
      instances.add(instance);
      try {
        await instance.prepare(addresses);
      } catch (error) {
        await instance.close();
        throw error;
      }
      return instance;
    },
    close() {
      closing ??= Promise.all([...instances].map((instance) => instance.close())).then(() => reaper.close());
      return closing;
    },
  };
}
