/** The files of `examples/service-spring`. */
export const springFiles = [
  'pom.xml',
  'service.yaml',
  'migrations/001_shop.sql',
  'src/main/resources/application.yaml',
  ...['Shop', 'Orders', 'Relay', 'Payments'].map((name) => `src/main/java/shop/${name}.java`),
];
