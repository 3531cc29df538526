/** The variables that the loader adds to a file. They share its scope, so they must differ from any that it declares. */
export const loaderNames = {
  /** As long as `import`, so that the columns stay the same. */
  import: '$mport',
  meta: '$simMeta',
  imports: '$simImports',
  export: '$simExport',
  aliases: '$simAliases',
} as const;
