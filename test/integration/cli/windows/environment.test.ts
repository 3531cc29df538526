import { expect, test } from 'vitest';
import { buildEnvironment } from '../../../../src/common/launch/environment.ts';
import { usePlatform } from './use-platform.ts';

test("a handler gets Windows' system variables in any case, and our temporary folder", () => {
  usePlatform('win32');
  const system = { Path: 'a', SystemRoot: 'b', ComSpec: 'c', LOCALAPPDATA: 'd', 'ProgramFiles(x86)': 'e', GoPath: 'f' };
  const env = buildEnvironment({ ...system, TEMP: 'old', Tmp: 'old', Api_Token: 'secret' }, {}, 'C:\\t');
  expect(env).toEqual({ ...buildEnvironment({}, {}, 'C:\\t'), ...system, TEMP: 'C:\\t', TMP: 'C:\\t' });
});
