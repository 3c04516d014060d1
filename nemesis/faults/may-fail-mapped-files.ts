/** Whether the fault may fail an access to a mapped file. Linux reports that with SIGBUS. */
export function mayFailMappedFiles(fault: string): boolean {
  return ['disk:full', 'disk:failing', 'disk:short'].includes(fault);
}
