import { encodeFrame, FrameError, FrameReader, peerFrameBytesMax } from '#cluster-node';
import type { HeldMessage, PeerPart } from '#interfaces';

/** Splits the byte stream from a node to a peer into its parts. A frame with many messages becomes single messages. */
export class PeerStream {
  readonly #reader = new FrameReader(peerFrameBytesMax);

  /** The parts that `chunk` completes, in order; null if the data is not valid peer traffic. */
  push(chunk: Buffer): readonly PeerPart[] | null {
    try {
      return this.#reader.push(chunk).flatMap(partsOf);
    } catch (error) {
      if (error instanceof FrameError) return null;
      throw error;
    }
  }
}

/** A hello or a ping is one object; messages come in arrays. */
function partsOf(frame: unknown): readonly PeerPart[] {
  if (!Array.isArray(frame)) return [{ kind: 'frame', bytes: encodeFrame(frame) }];
  return frame.map((message: unknown) => {
    if (!isMessage(message)) throw new FrameError('a message has no kind');
    return { kind: 'message', message };
  });
}

function isMessage(value: unknown): value is HeldMessage['message'] {
  return typeof value === 'object' && value !== null && 'kind' in value && typeof value.kind === 'string';
}
