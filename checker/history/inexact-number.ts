/**
 * A number that JavaScript cannot represent exactly, such as `1/3`, `##Inf` or `1e400`, or a value with no readable
 * form. Parsers keep it, because it often appears in a field that no checker reads. It is rejected inside an
 * operation's value.
 */
export class InexactNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}
