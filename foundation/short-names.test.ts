import { expect, test } from 'vitest';
import { withShortNames } from './short-names.ts';

const index = 'std::map<std::__cxx11::basic_string<char>, std::vector<std::pair<long long unsigned int, char [4]> > >';
const signature = `void kv::disk::Journal<Record, Index>::replay(const Index&, ssize_t) [with Index = ${index}; ssize_t = long int]`;
const thrown = `terminate called after throwing an instance of 'std::runtime_error'\n  what():  ${signature}: record has only 32 bytes`;
const traceback = [
  'Traceback (most recent call last):',
  '  File "/app/kv.py", line 3, in serve',
  '    if state is None: load()',
  '  File "/app/kv.py", line 12, in load',
  '  File "/usr/lib/python3.11/json/decoder.py", line 355, in raw_decode',
  '    raise JSONDecodeError("Expecting value", s, err.value) from None',
  'json.decoder.JSONDecodeError: Expecting value: line 1 column 1',
].join('\n');

test.each([
  // C++
  [
    'example::storage::Journal::append (a.cc:5) < example::storage::serve < main',
    'Journal::append (a.cc:5) < example::storage::serve < main',
  ],
  ['example::storage::persistence::serve', 'persistence::serve'],
  [thrown, 'std::runtime_error: Journal::replay: record has only 32 bytes'],
  [
    `SIGABRT in kv::disk::Journal::replay (j.cc:57): ${thrown}`,
    'SIGABRT in Journal::replay (j.cc:57): std::runtime_error: record has only 32 bytes',
  ],
  [`logs "terminate called after throwing an instance of 'kv::disk::Torn'"`, 'logs "uncaught disk::Torn"'],
  ['libc++abi: terminating due to uncaught exception of type std::out_of_range: vector', 'std::out_of_range: vector'],
  [
    "kv: src/log.cc:7: virtual std::optional<kv::Entry> kv::Log::at(uint64_t) const: Assertion `std::get<0>(a::b::C::d) > 0' failed.",
    "kv: src/log.cc:7: Log::at: Assertion `std::get<0>(a::b::C::d) > 0' failed.",
  ],
  ['bool kv::Log<int>::has(T *, int) [T = int]: no entry', 'Log::has: no entry'],
  [`in kv::(anonymous namespace)::Cache<${index}>::~Cache`, 'in Cache::~Cache'],
  ['kv::Raft::tick(int)::{lambda(kv::Peer&)#1}::operator()(kv::Peer&) const', 'Raft::tick::{lambda}'],
  ['kv::Term::operator<(kv::Term const&) < kv::Raft::name[abi:cxx11]', 'Term::operator< < Raft::name'],
  ['in std::__cxx11::basic_string<char>::at', 'in basic_string::at'],
  // Rust
  ['<kv::log::Journal<T> as kv::store::Store>::append::h0123456789abcdef', 'Journal::append'],
  ['kv::log::<impl kv::Store for kv::log::Journal>::append', 'Journal::append'],
  ['kv::raft::Node<S>::step::{{closure}}::{{closure}} (raft.rs:9)', 'Node::step::{closure} (raft.rs:9)'],
  ['kv::codec::frame::decode::<kv::Entry>', 'frame::decode'],
  [
    "thread 'worker-1' panicked at src/log.rs:12:5: called `Result::unwrap()` on kv::log::Error::Corrupt(42)\nnote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace",
    'panicked at src/log.rs:12:5: called `Result::unwrap()` on Error::Corrupt(42)',
  ],
  // Java
  [
    'org.apache.zookeeper.server.Leader$Proposal.lambda$run$0 (Leader.java:7)',
    'Leader$Proposal.lambda$run$0 (Leader.java:7)',
  ],
  ['bench.store.WALog.<init>', 'WALog.<init>'],
  [
    'Exception in thread "main" java.lang.IllegalStateException: gap at 7 at org.kv.Log.load(Log.java:12) at org.kv.Main.run(Main.java:3) at java.base/java.lang.Thread.run(Unknown Source) Caused by: java.io.EOFException',
    'IllegalStateException: gap at 7 at Log.load(Log.java:12) Caused by: EOFException',
  ],
  // Go
  ['go.etcd.io/etcd/server/v3/etcdserver.(*Server).apply(0xc0001, {0x1?, 0x0})', 'etcdserver.Server.apply'],
  [
    'github.com/hashicorp/raft.decodePeers (util.go:9) < github.com/hashicorp/raft.NewRaft',
    'raft.decodePeers (util.go:9) < raft.NewRaft',
  ],
  // Python
  [
    `the check says: ${traceback}`,
    'the check says: JSONDecodeError in load (kv.py:12): Expecting value: line 1 column 1',
  ],
  [traceback.replaceAll(/\s+/g, ' '), 'JSONDecodeError in load (kv.py:12): Expecting value: line 1 column 1'],
  [
    'Traceback (most recent call last):\n  File "a.py", line 1, in <module>\n    f()\nLostJob',
    'LostJob in <module> (a.py:1)',
  ],
])('%s', (whole, short) => {
  expect(withShortNames(whole)).toBe(short);
  expect(withShortNames(short)).toBe(short);
});

test.each([
  'Stale read on n1: it returned 3 (written at 1.5 s), but 4 < 5 and 6 > 2. The write [with id = 7] came later.',
  'GET http://db.example.com/v1/a.b.Cart.items?at=a::b::C::d(int) was answered with 500',
  'see example.com/docs/index.html, github.com/kv/kv.git and docker.io/library/redis:7.2',
  '/home/me/org.kv.app/src/com.kv.Main.java and /go/pkg/mod/github.com/kv/raft.Node/log.go:12',
  'data/kv::log::Segment::0001 and kv::log::Segment::old/0001',
  'dial [fe80::a00:27ff:fe4e:66a1]:2379, fd00::beef, dead:beef::cafe, ::1 and ::ffff:10.0.0.1',
  'SADD cache::users::alice, GET user::42::cart::items, GET shop::cart::items::42 and DEL app::Users::Cart::id:7',
  'the key shop::Cart::items::open has lost "tenant::Orders::open::all" and "com.shop.Cart.size"',
  'set log.retention.ms and server.ssl.Enabled on kafka.default.svc.cluster.local for me@mail.example.Org',
  'Status::IOError(No space left on device), Error::Io(Kind::Other), Log::sync() and Term::new(3)',
  'Traceback (most recent call last): was the last line',
])('nothing changes in: %s', (sentence) => {
  expect(withShortNames(sentence)).toBe(sentence);
});

test.each(['a::b<', 'a::b(', '<', 'a.', 'a::', 'x) [with T = ', 'a.b/', 'a', ' ', 'a::b(int)::', ': std::a '])(
  'a long line of %j is read in linear time',
  (piece) => {
    expect(withShortNames(`a::b ${piece.repeat(100_000 / piece.length)}`)).toMatch(/^a::b/);
  },
);

test.each([
  'got Shop::Orders::Item::Paid, expected Shop::Carts::Item::Paid',
  'app::cache::users::alice has "1", but app::db::users::alice has "2"',
])('two names never become the same: %s', (sentence) => expect(withShortNames(sentence)).toBe(sentence));

test('one name with two lists of template arguments stays short', () => {
  expect(withShortNames('app::Log<int>::put < app::Log<long>::put')).toBe('Log::put < Log::put');
});
