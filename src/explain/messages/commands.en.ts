/** The help of the command. */
export const en = {
  help: {
    explain: {
      about: 'explain a term or an error code, or list them all',
      term: 'a term, invariant, fault, outcome or error code; omit it to list them all',
    },
  },
};
