/** The value of the `postgres` option that starts a temporary server. */
export const localServer = 'local';
