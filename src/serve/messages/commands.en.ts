/** The help of the command. */
export const en = {
  help: {
    serve: {
      about: 'start a Kafka broker with fault injection for real clients',
      scenario: 'load the broker settings, topics and initial records from this scenario',
      port: 'the port on 127.0.0.1 (default: a free one)',
      topic: 'create a topic, such as orders:3 for three partitions; can be repeated',
      fault: 'inject a fault into the next matching request; can be repeated',
      kafka: 'proxy Kafka traffic to this real cluster; the topics and groups must not exist yet',
      kafkaUsername: 'the user name for SCRAM (default: inbox_sim)',
      kafkaPassword: 'the password for SCRAM (default: inbox_sim)',
      tls: 'write the certificate that TLS clients must trust, and print its path as TLS_CA',
      postgres: 'also serve a new PostgreSQL database: on a temporary server, or on the one at this URL',
      postgresVersion: 'the major version of the temporary server (default: the first that is found)',
      postgresLocale: 'the locale of the temporary server, such as en-US (default: C)',
      postgresMapNames: 'map every database and role name to the default ones, as with a URL',
      branch: 'the branch of the scenario, by number or name (default: the first)',
      plain: 'read typed lines instead of keys, for screen readers',
      stopOnEof: 'stop when standard input closes, as it does when the parent process is killed',
      examples: 'Examples of faults:',
      input:
        'On a terminal, press a key to inject a fault. Otherwise, write rules, "release",\n"disarm" or "expire CLIENT" to standard input, one per line.',
    },
    exitCodes: {
      serve: {
        0: 'you quit, or the standard output was closed',
        1: 'a topic, group or database could not be removed from a real server',
        2: 'usage error, or a port or a real server is not available',
      },
    },
  },
};
