import { createCommandLine } from '../../src/cli/program.ts';

const program = createCommandLine(() => {});
const commands = [...program.commands, ...program.createHelp().visibleCommands(program)];

/** Every command, including `help` and the hidden ones. */
export const commandNames = [...new Set(commands.map((command) => command.name()))];
