import { beforeAll } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { PipelineOptions } from '../../../src/verify/model/result.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { startServer } from '../../support/embedded-server.ts';
import { runTestVerification, testBudget, verdictsOf } from '../../support/verify/shop.ts';

/** The budget runs out first, so that the failure shows how far the verification got. */
export const timeout = testBudget + 120_000;

/** Verifies services on a temporary server that only the calling `describe` uses. */
export function useOwnServer() {
  let databases: Databases;
  beforeAll(async () => {
    const server = await startServer();
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });
  const verify = (service: Service, options: Partial<PipelineOptions>) =>
    runTestVerification(service, databases, options);
  const verdicts = async (service: Service, ids: string) =>
    verdictsOf(await verify(service, { replay: ids.split(' ') }));
  return { verify, verdicts };
}
