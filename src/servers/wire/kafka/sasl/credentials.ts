/** What a SCRAM client must log in with. */
export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** These would not work on the user's real cluster. */
export const defaultCredentials: Credentials = { username: 'inbox_sim', password: 'inbox_sim' };

/** A user name or a password is printed on one line, and passed in environment variables. */
export const credentialPattern = /^\P{Cc}{1,1000}$/u;

export function withDefaultCredentials(
  given: { readonly [Key in keyof Credentials]?: string | undefined },
): Credentials {
  return {
    username: given.username ?? defaultCredentials.username,
    password: given.password ?? defaultCredentials.password,
  };
}
