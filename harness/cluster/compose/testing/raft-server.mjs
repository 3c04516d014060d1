import { appendFileSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';

// A small key-value store on Raft: PUT, GET and compare-and-set go through the log, and followers pass them to the leader.
const { NODE_ID: self = '', PEERS = '', HOST, PORT = '8000', DATA = '/data' } = process.env;
const peers = PEERS.split(',').filter((peer) => peer !== '');
const majority = Math.floor((peers.length + 1) / 2) + 1;

let term = 0;
let votedFor = null;
const log = [{ term: 0 }];
let commit = 0;
let applied = 0;
let role = 'follower';
let leader = null;
let deadline = 0;
const next = new Map();
const match = new Map();
const busy = new Set();
const store = new Map();
const waiting = new Map();

mkdirSync(DATA, { recursive: true });
const path = `${DATA}/raft.log`;
if (existsSync(path))
  for (const line of readFileSync(path, 'utf8').split('\n')) if (line.endsWith('}')) load(JSON.parse(line));
const file = openSync(path, 'a');

function load(record) {
  if ('votedFor' in record) ({ term, votedFor } = record);
  else log.splice(record.from, Infinity, ...record.entries);
}

function persist(record) {
  appendFileSync(file, `\n${JSON.stringify(record)}`);
  fsyncSync(file);
}

function follow(newTerm, newLeader) {
  if (newTerm > term) {
    term = newTerm;
    votedFor = null;
    persist({ term, votedFor });
  }
  role = 'follower';
  leader = newLeader;
}

const rest = () => {
  deadline = Date.now() + 500 + Math.random() * 700;
};

function call(peer, target, body, timeout) {
  const [host, port] = peer.split(':');
  return new Promise((resolve, reject) => {
    const sent = request({ host, port, path: target, method: 'POST', timeout }, (answer) => {
      let text = '';
      answer.on('data', (chunk) => (text += chunk));
      answer.on('end', () => resolve({ status: answer.statusCode, text }));
      answer.on('error', reject);
    });
    sent.on('timeout', () => sent.destroy(new Error('timeout')));
    sent.on('error', reject);
    sent.end(JSON.stringify(body));
  });
}

async function campaign() {
  term += 1;
  votedFor = self;
  persist({ term, votedFor });
  role = 'candidate';
  leader = null;
  rest();
  const mine = term;
  const last = log.length - 1;
  let votes = 1;
  const win = () => {
    if (role !== 'candidate' || term !== mine || votes < majority) return;
    role = 'leader';
    leader = self;
    for (const peer of peers) {
      next.set(peer, log.length);
      match.set(peer, 0);
    }
    append({ f: 'none' });
  };
  win();
  await Promise.all(
    peers.map(async (peer) => {
      const { text } = await call(peer, '/raft/vote', { term, self, last, lastTerm: log[last].term }, 300).catch(
        () => ({ text: '{}' }),
      );
      const answer = JSON.parse(text);
      if (answer.term > term) return follow(answer.term, null);
      if (answer.granted && term === mine) votes += 1;
      win();
    }),
  );
}

function append(command) {
  log.push({ term, command });
  persist({ from: log.length - 1, entries: [log.at(-1)] });
  for (const peer of peers) void replicate(peer);
  advance();
  return log.length - 1;
}

async function replicate(peer) {
  if (role !== 'leader' || busy.has(peer)) return;
  busy.add(peer);
  const from = next.get(peer);
  const mine = term;
  const entries = log.slice(from, from + 200);
  const body = { term, self, previous: from - 1, previousTerm: log[from - 1].term, entries, commit };
  const answer = await call(peer, '/raft/append', body, 300)
    .then(({ text }) => JSON.parse(text))
    .catch(() => null);
  busy.delete(peer);
  if (answer === null || role !== 'leader' || term !== mine) return;
  if (answer.term > term) return follow(answer.term, null);
  if (answer.ok) {
    match.set(peer, from + entries.length - 1);
    next.set(peer, from + entries.length);
    advance();
  } else next.set(peer, Math.max(1, Math.min(from - 1, answer.length)));
  if (next.get(peer) < log.length) void replicate(peer);
}

function advance() {
  const known = [log.length - 1, ...match.values()].sort((a, b) => b - a)[majority - 1] ?? 0;
  if (known > commit && log[known].term === term) commit = known;
  apply();
}

function apply() {
  while (applied < commit) {
    applied += 1;
    const entry = log[applied];
    const result = perform(entry.command);
    const client = waiting.get(applied);
    waiting.delete(applied);
    client?.(entry.term, result);
  }
}

function perform({ f, key, value, from }) {
  if (f === 'get') return { status: store.has(key) ? 200 : 404, body: store.get(key) ?? '' };
  if (f === 'none') return { status: 200, body: '' };
  if (f === 'cas' && store.get(key) !== from) return { status: 409, body: 'another value' };
  store.set(key, value);
  return { status: 200, body: '' };
}

function vote({ term: theirs, self: candidate, last, lastTerm }) {
  if (theirs > term) follow(theirs, null);
  const mine = log.length - 1;
  const isCurrent = lastTerm > log[mine].term || (lastTerm === log[mine].term && last >= mine);
  const granted = theirs === term && isCurrent && (votedFor === null || votedFor === candidate);
  if (granted) {
    votedFor = candidate;
    persist({ term, votedFor });
    rest();
  }
  return { term, granted };
}

function accept({ term: theirs, self: from, previous, previousTerm, entries, commit: known }) {
  if (theirs < term) return { term, ok: false };
  follow(theirs, from);
  rest();
  if (log[previous]?.term !== previousTerm) return { term, ok: false, length: log.length };
  const differs = entries.findIndex((entry, index) => log[previous + 1 + index]?.term !== entry.term);
  if (differs >= 0) {
    const at = previous + 1 + differs;
    log.splice(at, Infinity, ...entries.slice(differs));
    persist({ from: at, entries: entries.slice(differs) });
  }
  commit = Math.max(commit, Math.min(known, previous + entries.length));
  apply();
  return { term, ok: true };
}

async function serve(command, isPassedOn) {
  if (role === 'leader') {
    const mine = term;
    const index = append(command);
    return new Promise((resolve) => {
      if (applied >= index) resolve({ status: 500, body: 'lost' });
      waiting.set(index, (at, result) => resolve(at === mine ? result : { status: 500, body: 'lost' }));
    });
  }
  const peer = peers.find((other) => other.startsWith(`${leader}:`));
  if (peer === undefined || isPassedOn) return { status: 503, body: 'no leader' };
  return call(peer, '/command', command, 3000).then(
    ({ status, text }) => ({ status, body: text }),
    (error) => ({ status: 504, body: error.message }),
  );
}

createServer((asked, answer) => {
  let text = '';
  asked.on('data', (chunk) => (text += chunk));
  asked.on('end', () => void respond(asked, answer, text));
}).listen(Number(PORT), HOST, () => console.log(`${self} listens on ${PORT}`));

async function respond(asked, answer, text) {
  const { pathname, searchParams } = new URL(asked.url, 'http://x');
  const reply = (status, body) => answer.writeHead(status).end(body);
  if (pathname === '/raft/vote') return reply(200, JSON.stringify(vote(JSON.parse(text))));
  if (pathname === '/raft/append') return reply(200, JSON.stringify(accept(JSON.parse(text))));
  if (pathname === '/health') return reply(200, JSON.stringify({ role, term, leader }));
  const key = pathname.replace('/kv/', '');
  const from = searchParams.get('from');
  const f = asked.method === 'GET' ? 'get' : from === null ? 'put' : 'cas';
  const isPassedOn = pathname === '/command';
  const { status, body } = await serve(isPassedOn ? JSON.parse(text) : { f, key, value: text, from }, isPassedOn);
  reply(status, body);
}

rest();
setInterval(() => {
  if (role === 'leader') for (const peer of peers) void replicate(peer);
  else if (Date.now() > deadline) void campaign();
}, 60);
