// The Python of the tests. scripts/build/python-install.sh gives it its packages.
import { join } from 'node:path';

const repository = join(import.meta.dirname, '../../..');

export const python = process.env.TEST_PYTHON ?? join(repository, 'build/python/bin/python');
export const pythonEnv = { ...process.env, PYTHONPATH: join(repository, 'sdk/python'),
  PYTHONDONTWRITEBYTECODE: '1', PYTHONWARNINGS: 'error::DeprecationWarning' };

/**
 * The lines of a shell script that make `.venv`. It finds pip and the other packages of `python`,
 * so it needs no registry. `--system-site-packages` would skip those of a virtual environment.
 */
export const newVenv = `${python} -m venv --without-pip .venv
${python} -c 'import site; print(*site.getsitepackages(), sep="\\n")' >"$(echo .venv/lib/*/site-packages)/tests.pth"
`;
