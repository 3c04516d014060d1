/** The relevant options of `run`, by their command-line names. In a control, an empty list leaves the option out. */
export type FindingOptions = Readonly<Record<string, string | readonly string[]>>;

/** A finding that one command reproduces: plain data. */
export type PublishedBug = Readonly<{
  name: string;
  /** The problem, in one sentence. */
  sentence: string;
  /** The original publication. A new bug has none. */
  published?: Readonly<{ title: string; url: string }>;
  /**
   * `new bug`: a hunt has found it, and its makers have not confirmed it; `real bug`: its makers have fixed it; `same version`: as in the
   * report; `same mechanism`: the same problem in another version; `documented`: the vendor's documentation admits it.
   */
  kind: 'new bug' | 'real bug' | 'same version' | 'same mechanism' | 'documented';
  /** The program and the version that shows the problem. */
  version: string;
  /** For a real bug, the version of the control; absent: no release with the fix can be installed. */
  fixed?: string;
  /** A run shows this problem only if the sentence of a violation contains one of these texts. */
  symptoms: readonly string[];
  workload: string;
  options: FindingOptions;
  /** The options that differ in the control (the configuration that must stay valid), and why it is correct. */
  control: FindingOptions;
  controlSentence: string;
}>;

/** An analysis on jepsen.io. */
export const jepsen = (title: string, page: string): NonNullable<PublishedBug['published']> => ({
  title: `Jepsen: ${title}`,
  url: `https://jepsen.io/analyses/${page}`,
});
