import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type BuildSources, buildReads, filesOfBuild, folderSources } from './build-sources.ts';

function sourcesOf(text: string, more: Partial<BuildSources> = {}): BuildSources {
  return { context: '/app', dockerfile: { path: null, text }, args: {}, contexts: {}, options: {}, ...more };
}

test.each<[string, readonly string[]]>([
  ['COPY --link --chown=1 a b /to/', ['/app/a', '/app/b']],
  ['copy ["my file", "/to"]', ['/app/my file']],
  ['ADD src/*.c cmd/$NAME/main.go ../up /to/', ['/app/src/', '/app/cmd/', '/app/up']],
  ['RUN --mount=type=bind,source=go.sum,target=/s --mount=src=lib,dst=/l make', ['/app/go.sum', '/app/lib']],
  ['RUN --mount=target=/src make', ['/app/']],
  ['RUN --network=none \\\r\n  # why\r\n\r\n  --mount="type=bind,source=a b,target=/s" make', ['/app/a b']],
  ['# escape=`\nCOPY a `\n b /to\\\nCOPY c /', ['/app/a', '/app/b', '/app/c']],
  ['RUN --mount=type=cache,target=/c --mount=type=secret,id=s echo --mount=target=/x', []],
  ['FROM x AS one\nCOPY --from=one a /\nRUN --mount=from=one,source=b,target=/b true', []],
  ['COPY --from=shared a /\nRUN --mount=from=shared,source=b,target=/b true', ['/shared/a', '/shared/b']],
  ['ARG WHICH=shared\nFROM $WHICH', ['/shared/']],
  ['COPY <<END /etc/a\nCOPY text /\nEND\nRUN <<-"ONE" cat <<TWO\nADD x /\n\tONE\nADD y /\nTWO\nCOPY a /', ['/app/a']],
  ['RUN echo "a <<END" $((1<<2))\nCOPY a /\nEND', ['/app/a']],
])('a build with %j reads %j', (text, paths) => {
  expect(filesOfBuild(sourcesOf(text, { contexts: { shared: '/shared' } }))).toEqual(paths);
});

test('a build also reads the files of the builds that it rests on', () => {
  const base = sourcesOf('', { context: '/base', dockerfile: { path: '/base/Dockerfile', text: 'COPY lib /' } });
  const all = filesOfBuild(sourcesOf('FROM base\nCOPY main /', { contexts: { base } }));
  expect(all).toEqual(['/base/Dockerfile', '/base/lib', '/app/main']);
});

test('the images of a build have the values of its arguments', () => {
  const text = `ARG BASE=none TAG=1\nFROM $BASE\nCOPY --from=tool:\${TAG} a /\nCOPY --from=named a /`;
  const sources = sourcesOf(text, { args: { BASE: 'mine' }, contexts: { named: 'docker-image://other' } });
  expect(buildReads(sources)).toMatchObject({ images: ['mine', 'tool:1', 'other'], isRemote: false });
});

test.each([
  sourcesOf('ADD https://example.test/kv.git /src'),
  sourcesOf('', { context: 'https://example.test/kv.git' }),
  sourcesOf('COPY --from=far a /', { contexts: { far: 'https://example.test/kv.git' } }),
])('a build that fetches sources is remote: %j', (sources) => {
  expect(buildReads(sources).isRemote).toBe(true);
});

test('a Dockerfile may have its name in small letters', () => {
  const folder = testFolder('sources-');
  writeFileSync(join(folder, 'dockerfile'), 'COPY a /');
  expect(filesOfBuild(folderSources(folder))).toContain(join(folder, 'a'));
});
