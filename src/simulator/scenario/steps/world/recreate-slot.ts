import { described, text } from '../../../../common/yaml/rules.ts';
import { programOf } from '../../../programs/registry.ts';
import { defineWorldStep } from '../step-type.ts';

export const recreateSlot = defineWorldStep({
  grammar: described('Replaces the replication slot of a process with one that starts at the current position.', text),
  link(name, { symbols, reader }) {
    const slotOwners = symbols.processes.filter((process) => programOf(process).ports.includes('changes'));
    const names = slotOwners.map((process) => process.name);
    const actor = symbols.resolveName(name.value);
    return names.includes(actor) ? { actor } : reader.unknownName('slot', name, names);
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ actor }) => `recreate-slot ${actor}`,
  heading: () => ({
    en: 'loses its replication slot and gets a new one',
    ru: 'теряет слот репликации и получает новый',
  }),
});
