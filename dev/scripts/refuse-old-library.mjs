import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

// dev/scripts/bundle.mjs copies this file next to the library bundles, which import it first. In a checkout, the sources may have
// changed since the build. An installed package has no scripts, so there it does nothing.

const script = new URL('../dev/scripts/are-bundles-fresh.mjs', import.meta.url);
// A simulation hides the real times of files. The command that starts it has made the check.
const isSimulated = existsSync('/run/ballotproof/staged');
if (!isSimulated && existsSync(script) && process.features.require_module === true) {
  const { areBundlesFresh } = createRequire(import.meta.url)(fileURLToPath(script));
  if (!areBundlesFresh()) {
    throw new Error(
      'The library in dist is older than the sources of this checkout. Run "npm run build", then try again.',
    );
  }
}
