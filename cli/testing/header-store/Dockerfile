ARG BASE
FROM ${BASE}
COPY server.pl /server.pl
