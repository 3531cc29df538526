// After an install in a clone, Yarn 1 runs `prepublish`, but not `postprepare`. npm runs both.
import { execSync } from 'node:child_process';

if (process.env.npm_config_user_agent?.startsWith('yarn/')) execSync('yarn run build', { stdio: 'inherit' });
