/** A program did something that cannot be simulated. It ends the run without a verdict. The message is a sentence for the user. */
export class Refusal extends Error {
  override readonly name: string = 'Refusal';
}
