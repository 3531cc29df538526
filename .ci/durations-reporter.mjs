// Writes each test file's duration in seconds. vitest's JSON report leaves out the time of imports and hooks.

import { writeFileSync } from 'node:fs';

export default class DurationsReporter {
  onInit({ config }) {
    this.outputFile = config.outputFile.durations;
  }

  onTestRunEnd(modules) {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { name: module.moduleId, seconds: (collectDuration + duration) / 1000 };
    });
    writeFileSync(this.outputFile, JSON.stringify(files));
  }
}
