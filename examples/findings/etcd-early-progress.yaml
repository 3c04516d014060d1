# A notice of progress overtakes events that its stream still has to send.
#
# Steps:
#   Run the workload, with notices of progress. It needs no fault.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.4.23, progress: yes }
workload: watch
options: { rate: 20, time-limit: 10 }
steps: []
