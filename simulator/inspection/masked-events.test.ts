import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { CaptureEvent } from './capture-events.ts';
import { maskedEvents } from './masked-events.ts';

function masked(...packets: readonly (readonly [end: number, text: string])[]): readonly string[] {
  const way = { is: 'packet', atNs: 0, kind: 'DATA', from: 0, to: 1, fromPort: 1, toPort: 2 } as const;
  const events = packets.map(([end, text]): CaptureEvent => ({ ...way, end, data: btoa(text) }));
  return maskedEvents(events, { PASSWORD: 'open-sesame' }).map((event) => ('data' in event ? atob(event.data) : ''));
}

test('a secret is masked across the packets of its connection', () => {
  expect(masked([2, 'AUTH open-'], [3, 'sesame'], [2, 'sesame\n'])).toEqual(['AUTH *****', 'sesame', '******\n']);
});

test('the compressed headers of an HTTP/2 client are masked, and its data stays', () => {
  const frame = (type: number, text: string): string => `\0\0\x03${String.fromCharCode(type)}\0\0\0\0\x01${text}`;
  const preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
  expect(masked([2, preface + frame(1, 'abc') + frame(0, 'def')])).toEqual([
    preface + frame(1, '***') + frame(0, 'def'),
  ]);
});

test('the tokens and cookies of a login are masked', () => {
  expect(masked([2, 'GET / HTTP/1.1\r\nAuthorization: Bearer abc\r\nCookie: id=1\r\nHost: db\r\n\r\n'])).toEqual([
    'GET / HTTP/1.1\r\nAuthorization: Bearer ***\r\nCookie: ****\r\nHost: db\r\n\r\n',
  ]);
});

test('a compressed body is masked only if it has a secret', () => {
  const [login = '', other = ''] = ['password=open-sesame', 'value=1'].map((text) => gzipSync(text).toString('latin1'));
  const stars = '*'.repeat(login.length - 14);
  expect(masked([2, `${login} ${other}`])).toEqual([`${login.slice(0, 10)}${stars}${login.slice(-4)} ${other}`]);
});
