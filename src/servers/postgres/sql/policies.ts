import { changesOwner } from './adapted-sql.ts';
import { listItemsAt, type SqlCommand, spanOfTokens } from './commands.ts';
import type { Token } from './lexer.ts';
import { isName, nameAt, skipModifiers } from './names.ts';
import type { Edit } from './rewritten-sql.ts';
import { isWord } from './split.ts';

/** A predefined role that no session is a member of. */
const otherRole = 'pg_read_server_files';
export const ownRoles = ['public', 'current_user', 'current_role', 'session_user'];

/**
 * Replaces the roles of each policy, which do not exist here. A session stands for the table's owner, so a policy applies
 * to everyone if it names that role or one of its groups, and otherwise to nobody.
 */
export function replacePolicyRoles(commands: readonly SqlCommand[]): Edit[] {
  return listPolicies(commands).flatMap(({ command, roles, appliesToOwner }) =>
    roles.length === 0 ? [] : command.toEdit(spanOfTokens(roles), appliesToOwner ? 'PUBLIC' : otherRole),
  );
}

export interface Policy {
  readonly command: SqlCommand;
  /** As `schema.table`. */
  readonly table: string;
  /** The roles after TO, if any. */
  readonly roles: readonly Token[];
  readonly appliesToOwner: boolean;
}

/** The role that `ALTER ... OWNER TO` gives each `schema.name`. */
export function findOwners(commands: readonly SqlCommand[]): Map<string, string> {
  const changes = commands.filter(({ tokens }) => changesOwner(tokens));
  return new Map(changes.map(({ tokens }) => [tableAt(tokens, skipModifiers(tokens, 2)), tokens.at(-1)?.value ?? '']));
}

/** Each CREATE POLICY and ALTER POLICY. */
export function listPolicies(commands: readonly SqlCommand[]): Policy[] {
  const owners = findOwners(commands);
  const groups = new Map<string, string[]>();
  for (const { tokens } of commands) {
    for (const [member, group] of listMemberships(tokens)) groups.set(member, [...(groups.get(member) ?? []), group]);
  }
  return commands.flatMap((command) => {
    const { tokens } = command;
    if (!isWord(tokens[0], 'create', 'alter') || !isWord(tokens[1], 'policy')) return [];
    const roles = findPolicyRoles(tokens);
    const table = tableAt(tokens, tokens.findIndex((token) => isWord(token, 'on')) + 1);
    const ownerRoles = new Set([...ownRoles, owners.get(table) ?? '']);
    for (const role of ownerRoles) for (const group of groups.get(role) ?? []) ownerRoles.add(group);
    const appliesToOwner = roles.length === 0 || roles.some(({ value }) => ownerRoles.has(value));
    return { command, table, roles, appliesToOwner };
  });
}

export function tableAt(tokens: readonly Token[], index: number): string {
  const name = nameAt(tokens, index);
  return `${name?.schema}.${name?.token.value}`;
}

function findPolicyRoles(tokens: readonly Token[]): Token[] {
  const index = tokens.findIndex((token) => isWord(token, 'to', 'using', 'with', 'rename'));
  const roles = isWord(tokens[index], 'to') ? listItemsAt(tokens, index + 1) : [];
  return roles.every(isName) ? roles : [];
}

/** Reads `GRANT group TO member` and `CREATE ROLE member IN ROLE group`. */
function listMemberships(tokens: readonly Token[]): (readonly [member: string, group: string])[] {
  const pair = (members: readonly Token[], groups: readonly Token[]) =>
    members.flatMap((member) => groups.map((group) => [member.value, group.value] as const));
  const index = tokens.findIndex((token) => isWord(token, 'on', 'to', 'in'));
  if (isWord(tokens[0], 'grant') && isWord(tokens[index], 'to'))
    return pair(listItemsAt(tokens, index + 1), listItemsAt(tokens, 1));
  const joinsGroups = isWord(tokens[0], 'create') && isWord(tokens[1], 'role', 'user') && isWord(tokens[index], 'in');
  return joinsGroups ? pair(tokens.slice(2, 3), listItemsAt(tokens, index + 2)) : [];
}
