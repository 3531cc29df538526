/** The full name of a session. The default session, '', has the name of its participant. */
export function sessionName(actor: string, session: string): string {
  return session === '' ? actor : `${actor}.${session}`;
}
