// Stands in for packages that the bundles leave out (dev/scripts/bundle.mjs).
module.exports = {
  Client: class {
    constructor() {
      throw new Error(
        'Ballotproof has no SSH client. Forward the socket of the engine with "ssh -L", and name it in DOCKER_HOST.',
      );
    }
  },
};
