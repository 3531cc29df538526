/** The name of a database session in steps and reports: `actor` for the default session `''`, else `actor.session`. */
export function sessionName(actor: string, session: string): string {
  return session === '' ? actor : `${actor}.${session}`;
}

export function parseSessionName(name: string): { readonly actor: string; readonly session: string } {
  const [actor = '', ...rest] = name.split('.');
  return { actor, session: rest.join('.') };
}
