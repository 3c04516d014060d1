import { open, stat, utimes } from 'node:fs/promises';
import { runProgram } from './run-program.ts';

/** `wasRead`: whether the node has read it. The disk is in use until `close`. */
export type WatchedByte = Readonly<{ wasRead(): Promise<boolean>; close?(): Promise<void> }>;

/** The numbers of `mmap` and `mincore`. */
const callNumbers: Readonly<Record<string, readonly string[]>> = { x64: ['9', '27'], arm64: ['222', '232'] };
/** A multiple of every page size. */
const alignBytes = 65_536;

/** Prints 1 if the last page of a range of a file is in the page cache. */
const isCached = `
my ($path, $from, $length, $mmap, $mincore) = @ARGV; open(my $file, "<", $path) or die $!;
my $address = syscall($mmap + 0, 0, $length + 0, 1, 1, fileno($file), $from + 0); $address != -1 or die $!;
my $pages = "-" x 16; syscall($mincore + 0, $address, $length + 0, $pages) == 0 or die $!;
$pages =~ s/-+$//; print ord(substr($pages, -1)) & 1;`;

/**
 * Watches a byte of a file that nobody uses now. It was read if the file has a new access time, and the page of the byte is in the cache
 * again or was cut off. The kernel reads ahead, so a read shortly before the byte counts too.
 */
export async function watchRead(path: string, at: number): Promise<WatchedByte> {
  await runProgram('sync', path); // only clean pages can be dropped
  await runProgram('dd', `if=${path}`, 'iflag=nocache', 'count=0', 'status=none');
  await utimes(path, 0, (await stat(path)).mtime);
  // It stays open, because a node may replace a file that it has read.
  const file = await open(path, 'r');
  const wasRead = async (): Promise<boolean> => {
    const { atimeMs, size } = await file.stat();
    const numbers = callNumbers[process.arch];
    if (atimeMs === 0 || numbers === undefined) return false;
    if (size <= at) return true;
    const range = [at - (at % alignBytes), (at % alignBytes) + 1].map(String);
    return (
      (await runProgram('perl', '-e', isCached, `/proc/${process.pid}/fd/${file.fd}`, ...range, ...numbers)) === '1'
    );
  };
  return { wasRead, close: () => file.close() };
}
