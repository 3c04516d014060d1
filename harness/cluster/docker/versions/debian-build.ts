import { type VersionBuild, versionFile } from './version-build.ts';

/** The release of the base image comes first. */
export const debianSuites: readonly string[] = ['bookworm', 'trixie', 'sid'];
/** Starts the line in which the script says what each release has. */
const offerMark = 'offered:';

/** The lines of a Dockerfile before it installs Debian packages. Without the policy, some of them would try to start their service. */
export function debianPreamble(base: string): readonly string[] {
  return [
    `FROM ${base}`,
    'ENV DEBIAN_FRONTEND=noninteractive',
    "RUN printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d",
  ];
}

/** A shell command that writes the installed version of a package to the version file. */
export function recordDebianVersion(name: string): string {
  return `dpkg-query -W -f '\${Package} \${Version} from Debian\\n' ${name} >${versionFile}`;
}

/**
 * Builds an image with a version from the oldest release of Debian that has it. Returns null if it succeeded, otherwise why Debian cannot
 * provide the version.
 */
export async function debianBuild({ packages, version, base, build }: VersionBuild): Promise<string | null> {
  const [main = '', ...others] = packages;
  const install = ['apt-get install -y --no-install-recommends', `${main}=$full`, ...others].join(' ');
  const script = [
    `for suite in ${debianSuites.join(' ')}; do`,
    `[ $suite = ${debianSuites[0]} ] || echo "deb http://deb.debian.org/debian $suite main" >/etc/apt/sources.list.d/later.list;`,
    'if ! apt-get update -qq --error-on=any -o Acquire::Languages=none >/tmp/apt 2>&1; then',
    `offers="$offers, $suite cannot be read ($(grep -m 1 ^E: /tmp/apt | sed 's/^E: //; s/[.] .*//' | cut -c -200))"; continue; fi;`,
    `full=$(apt-cache madison ${main} | grep -m 1 " $suite" | cut -d '|' -f 2 | tr -d ' ');`,
    // Debian's 1:11.8.9+ds-1 is the vendor's 11.8.9.
    `plain=$(echo "$full" | sed 's/^[0-9]*://; s/[-+~].*//');`,
    `case $plain. in ${version}.*) ${install} && ${recordDebianVersion(main)} && rm -rf /var/lib/apt/lists/*; exit;; esac;`,
    'offers="$offers, $suite has ${plain:-none}";',
    `done; echo "${offerMark}\${offers#,}"; exit 1`,
  ];
  const dockerfile = [...debianPreamble(base), `RUN ${script.join(' ')}\n`].join('\n');
  const failure = await build([{ name: 'Dockerfile', content: Buffer.from(dockerfile) }]);
  if (failure === null) return null;
  const offer = failure.output.find((line) => line.startsWith(offerMark));
  if (offer !== undefined) return `Debian${offer.slice(offerMark.length)}`;
  return `the build with Debian's package failed (${failure.output.join(' | ') || failure.error})`;
}
