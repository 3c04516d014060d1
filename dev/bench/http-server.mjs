// The server of http-system.yaml: registers in memory.

import { createServer } from 'node:http';
import { countOperation } from './run-readings.mjs';

const values = new Map();

createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => (body += chunk));
  request.on('end', () => {
    countOperation(process.ppid);
    if (request.method === 'PUT') values.set(request.url, body);
    response.statusCode = values.has(request.url) ? 200 : 404;
    response.end(values.get(request.url));
  });
}).listen(Number(process.argv[2]), '127.0.0.1');
