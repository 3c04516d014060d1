/**
 * A kind of request that one program sends to another, which answers it. `caller` has opened the connection. `words` are the name of the
 * request without its arguments, such as `insert into orders`. They are empty if its protocol is unknown or encrypted.
 */
export type Exchange = Readonly<{ caller: string; callee: string; words: string }>;

/** `count`: of its answers. `synced`: how often the callee has synced a file before it answered, which suggests an effect. */
export type CountedExchange = Exchange & Readonly<{ count: number; synced: number }>;
