import type { Rewrite } from '../../../servers/wire/postgres-proxy/rewrites.js';

/** The texts about keeping a service away from the user's real data. */
export const safety = {
  dangers: {
    heading: 'The service could reach your real data:',
    envFile: (path: string) => `${path} may hold the addresses of real servers`,
    tooLarge: (path: string) => `${path} has too many folders to search them all for .env files`,
    listener: (port: number, server: string) => `a program listens on port ${port}, the default of ${server}`,
    why: 'verify gives the service its own addresses in DATABASE_URL, PG* and KAFKA_BROKERS. A service that prefers others would write there, and be killed halfway.',
    orIsolate: 'With --isolate, the service reaches only the servers of verify, and this question is not needed.',
    question: 'Start it, trusting that it takes its addresses only from verify? (yes/no)',
    needsYes: 'nothing was started; if the service takes its addresses only from verify, add --yes',
    declined: 'nothing was started',
  },
  rewrites: {
    heading: 'Some SQL has not run as it was written.',
    kinds: {
      server: 'Skipped, because it changes the whole server',
      owner: 'The owner is left out, because one role owns everything',
      database: 'Led to the database of this run',
      'if-possible': 'Run so that a missing or an existing role is no error',
      superuser: 'Run as a superuser, unlike the other statements',
      denied: 'Skipped whole, because on your server the setup is no superuser (with --postgres local it is)',
      failed: 'Failed, because on your server the setup is no superuser (with --postgres local it is)',
      client: 'Skipped, because it needs psql or a newer server',
    } satisfies Record<Rewrite['kind'], string>,
  },
  isolation: {
    fixedPort: 'The service has a fixed port, so schedules run one at a time. With --isolate, they run side by side.',
    notLinux: 'nothing was started: isolation needs Linux; run verify there, or without --isolate and "isolate: true"',
    noProgram: (program: string) =>
      `nothing was started: isolation needs the program ${program}; install util-linux 2.36 or newer`,
    refused: (detail: string) =>
      [
        `nothing was started: this system does not let verify isolate the service (${detail})`,
        'Isolation needs user namespaces and util-linux 2.36 or newer. Docker forbids them by default, and so does AppArmor',
        'on Ubuntu 24.04 (kernel.apparmor_restrict_unprivileged_userns). Allow them, or run without --isolate and "isolate: true".',
      ].join('\n'),
  },
};

export type SafetyWording = typeof safety;
