import type { HolderAnswer } from './protocol.ts';

/** Performs a request, and returns its `HolderAnswer` as a line. Never rejects. */
export async function answerLine<Request extends Readonly<{ id: number }>>(
  request: Request,
  perform: (request: Request) => Promise<string>,
): Promise<string> {
  const { id } = request;
  const answer: HolderAnswer = await perform(request).then(
    (text) => ({ id, text }),
    (error: unknown) => ({ id, error: error instanceof Error ? error.message : String(error) }),
  );
  return `${JSON.stringify(answer)}\n`;
}
