# One image for nodes and for their holders: Node, the sources of the node, and what the holder needs.
ARG BASE
FROM ${BASE}
# A base that was not made by `npm run docker:setup` gets the packet filter and libfaketime from Debian.
RUN command -v iptables-restore >/dev/null && ls /usr/lib/*/faketime/libfaketime.so.1 >/dev/null \
 || (apt-get update && apt-get install -y --no-install-recommends iptables libfaketime libatomic1 && rm -rf /var/lib/apt/lists/*)
COPY node /usr/local/
# The libraries that came with Node first only fill gaps, because they may need a newer glibc. If Node does not start, they replace
# those of the image. Status 86 tells Ballotproof that this Node does not work here.
RUN for place in zz 00; do \
      echo /usr/local/lib/node-libraries >/etc/ld.so.conf.d/$place-node.conf; ldconfig; node -e 'require("http")' && exit; \
    done; exit 86
ARG USER_ID
ARG GROUP_ID
ENV NODE_COMPILE_CACHE=/opt/compile-cache
RUN install -d -o ${USER_ID} -g ${GROUP_ID} /opt/compile-cache
COPY ballotproof /opt/ballotproof
WORKDIR /opt/ballotproof
# The sources are TypeScript, or what the package of Ballotproof has of them: JavaScript.
# Each user has a compile cache of its own: the holder is root, the node is who started the run.
RUN node holder/agent.[jt]s </dev/null
USER ${USER_ID}:${GROUP_ID}
RUN node cluster-node/main.[jt]s --help >/dev/null
