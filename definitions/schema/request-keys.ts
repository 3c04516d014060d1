import { is } from '#harness/plan';

const { byName, either, fields, optional, required, text } = is;

/** HTTP headers, by name. */
export const headers: is.Schema = byName(text, '{ Accept: text/plain }');

/** An HTTP request as one line, or with its own headers. */
export const request: is.Schema = is.noted(
  either(
    text,
    fields({
      request: required(text, 'A line such as `GET /kv/{key}`.'),
      headers: optional(headers, 'Headers for this request only.'),
    }),
  ),
  { label: 'request', tsType: 'YamlRequest' },
);

/** The keys of `register`. After a change in this file, run `npm run docs:generate`. */
export const registerKeys: is.Shape = {
  read: required(request, 'Returns the value, such as `GET /kv/{key}`.'),
  write: required(request, 'Sets the value, such as `PUT /kv/{key} {value}`.'),
  cas: optional(request, 'Sets `{to}` only if the value is `{from}`.'),
  version: optional(
    text,
    'Where the response to a read has the version of the key. `write` and `cas` can send it as `{version}`.',
  ),
  revision: optional(
    text,
    'Where responses have a revision number. A run is `invalid` if the revision of a key goes back.',
  ),
};

/** The keys of `log`. */
export const logKeys: is.Shape = {
  send: required(request, 'Appends `{value}` to a log, and returns its offset.'),
  poll: required(request, 'Returns the messages from the offset `{from}` on.'),
  offset: optional(text, 'Where a message has its offset (default: `0`, the first element of a list).'),
  value: optional(text, 'Where a message has its value (default: `1`, the second element of a list).'),
  start: optional(
    text,
    'Where the response to a poll has the oldest offset that still exists. Set it only if the server deletes old messages.',
  ),
  commit: optional(request, 'Stores `{offset}` as the committed offset.'),
  committed: optional(request, 'Returns the committed offset.'),
};

/** The keys of `leases`. */
export const leaseKeys: is.Shape = {
  grant: required(
    request,
    'Creates `{lease}` for `{ttl}` seconds. If the server chooses the id of the lease, name it after `->`.',
  ),
  attach: required(request, 'Writes `{value}` to `{key}`, which then belongs to `{lease}`.'),
  renew: optional(request, 'Gives `{lease}` its full time again.'),
  revoke: optional(request, 'Ends `{lease}`, and so deletes its keys.'),
  read: required(request, 'Returns a list or a map with an entry for each of these keys.'),
  value: optional(text, 'Where such an entry has its value (default: the entry is the value).'),
  term: optional(
    text,
    'Where the response to a read has the term. Set it if a new leader gives each lease its full time again.',
  ),
};
