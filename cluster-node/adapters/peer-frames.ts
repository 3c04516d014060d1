import type { Message } from '../protocol/messages.ts';
import { messagesPerFrameMax, peerFrameBytesMax } from './peer-protocol.ts';

/** A frame as JSON, and how many messages it has. */
export type PeerFrame = Readonly<{ json: string; messages: number }>;

/** Only part of a frame is used, because a character takes up to three bytes. */
const lengthMax = peerFrameBytesMax / 4;

/** Splits messages into as few frames as the peer's size limit allows. An oversized message is sent in a separate frame. */
export function* peerFrames(messages: readonly Message[]): Generator<PeerFrame> {
  let texts: string[] = [];
  let length = 0;
  for (const message of messages) {
    const text = JSON.stringify(message);
    if (texts.length === messagesPerFrameMax || (texts.length > 0 && length + text.length > lengthMax)) {
      yield frameOf(texts);
      texts = [];
      length = 0;
    }
    texts.push(text);
    length += text.length + 1;
  }
  if (texts.length > 0) yield frameOf(texts);
}

function frameOf(texts: readonly string[]): PeerFrame {
  return { json: `[${texts.join()}]`, messages: texts.length };
}
