import { printableText } from '#foundation';
import type { Message } from './messages.ts';

/** A series needs so many messages. */
const seriesMin = 4;
/** So many fields of a heartbeat may be counters or times: numbers in a text, or bytes. */
const changingMax = { text: 2, binary: 10 } as const;
const sizeMax = 1024;

/**
 * The messages that tell nothing new. Each equals the last one of its size and link, except in the few fields that change every time. The first
 * of a series, and each that differs in another field or in its fate, is no heartbeat.
 */
export function heartbeatsOf(messages: readonly Message[]): ReadonlySet<Message> {
  const parsed = messages
    .filter(({ data }) => data.length > 0 && data.length <= sizeMax)
    .map((message) => {
      const text = printableText(message.data);
      const shape = text?.replaceAll(/\d+/g, '0') ?? message.data.length;
      return {
        message,
        fields: text === null ? [...message.data] : (text.match(/\d+/g) ?? []),
        isText: text !== null,
        shape,
      };
    });
  const found = new Set<Message>();
  for (const series of Map.groupBy(parsed, ({ message: { from, to }, shape }) => `${from} ${to} ${shape}`).values()) {
    const changes = series
      .slice(1)
      .map(({ fields }, at) => [...fields.keys()].filter((place) => fields[place] !== series[at]?.fields[place]));
    const usual = [...Map.groupBy(changes.flat(), (place) => place)].flatMap(([place, { length }]) =>
      length > 0.8 * changes.length ? place : [],
    );
    const isBeat =
      series.length >= seriesMin && usual.length <= changingMax[series[0]?.isText === true ? 'text' : 'binary'];
    const counters = isBeat && isRegular(series.map(({ message }) => message.sentNs)) ? usual : [];
    for (const [at, places] of changes.entries()) {
      const before = series[at]?.message as Message;
      const message = series[at + 1]?.message as Message;
      const hasSameFate = message.obstacle === before.obstacle && message.isTaken === before.isTaken;
      if (series.length >= seriesMin && hasSameFate && places.every((place) => counters.includes(place)))
        found.add(message);
    }
  }
  return found;
}

/** Whether a timer sends them. Requests of clients have counters too. */
function isRegular(timesNs: readonly number[]): boolean {
  const gaps = timesNs.slice(1).map((timeNs, at) => timeNs - (timesNs[at] ?? 0));
  const median = gaps.toSorted((one, other) => one - other)[gaps.length >> 1] ?? 0;
  return gaps.filter((gap) => Math.abs(gap - median) < median / 4).length > gaps.length / 2;
}
