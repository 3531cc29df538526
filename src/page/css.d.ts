// A component imports its styles, and the bundler collects them into one file.
declare module '*.css';
