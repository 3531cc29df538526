import type { Rewrite } from '../../servers/wire/postgres-proxy/rewrites.ts';

/** Messages about isolating the service from the user's real data. */
export const safety = {
  dataRisks: {
    heading: 'The service could reach your real data:',
    unavailable: (reason: string) => `verify cannot isolate the service: ${reason}`,
    anyServer: 'every server that this machine can reach, such as a mail or payment API',
    anyFile: 'every file that you can change',
    envFile: (path: string) => `${path} may contain the addresses of real servers`,
    tooLarge: (path: string) => `${path} has too many folders to search them all for .env files`,
    listener: (port: number, server: string) => `a program is listening on port ${port}, the default ${server} port`,
    explanation:
      'verify passes the test server addresses in DATABASE_URL, PG* and KAFKA_BROKERS. If the service uses other addresses, it will write to those servers and be killed in the middle of its work.',
    orIsolate: 'With --isolate, the service can reach only the test servers, and this prompt is skipped.',
    question: 'Start the service? Confirm only if it uses just the test addresses. (yes/no)',
    needsYes: 'nothing was started; if the service uses only the addresses that verify passes to it, add --yes',
    declined: 'nothing was started',
  },
  rewrites: {
    heading: 'Some SQL statements did not run as written.',
    kinds: {
      server: 'Skipped, because it changes the whole server',
      owner: 'Owner omitted, because one role owns all objects',
      database: 'Redirected to the test database',
      'if-possible': 'Run with errors about missing or existing roles ignored',
      superuser: 'Run as a superuser, unlike the other statements',
      alias: 'Login name mapped to the default database or user',
      denied: 'Skipped entirely, because setup has no superuser rights on your server (it does with --postgres local)',
      failed: 'Failed, because setup has no superuser rights on your server (it does with --postgres local)',
      client: 'Skipped, because it needs psql or a newer server',
    } satisfies Record<Rewrite['kind'], string>,
  },
  isolation: {
    fixedPort: 'The service has a fixed port, so schedules run one at a time. With --isolate, they run in parallel.',
    notLinux: 'isolation needs Linux.',
    noProgram: (program: string) => `the program ${program} is missing. Install util-linux 2.36 or newer.`,
    refused: (detail: string) =>
      `this system does not allow it (${detail}). Isolation needs user namespaces and util-linux 2.36 or newer. Docker forbids them by default, and so does AppArmor on Ubuntu 24.04 (kernel.apparmor_restrict_unprivileged_userns).`,
    required: (reason: string) =>
      `nothing was started, because the service cannot be isolated: ${reason} To run it without isolation, remove --isolate and "isolate: true".`,
    requiredByFile: 'the service file has "isolate: true", which --no-isolate does not override; remove one of them',
    notIsolated: 'The service was not isolated, so it could reach real servers and change real files.',
    discarded: (files: string) =>
      `The baseline changed these files: ${files}. Isolation discards such changes, so your files are as they were.`,
  },
  outsideCalls: {
    tried: (targets: string) => `The service tried to reach something outside the test: ${targets}.`,
    blocked: 'Isolation blocked that.',
    notTested: 'Isolation blocked those calls, so they were not tested.',
    waysOut: [
      'Replace an HTTP API with a stub: "stubs" in the service file.',
      'Run another server, such as Redis, as a helper: "helpers".',
      'Download dependencies and build the service beforehand.',
      'Or add --no-isolate, if real servers may get repeated calls.',
    ],
  },
};

export type SafetyWording = typeof safety;
