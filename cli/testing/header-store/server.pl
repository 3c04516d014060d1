# A store in memory whose first start writes a header. With the argument "needs-header", it cannot start if that file is empty.
use strict; use IO::Socket::INET;
$SIG{TERM} = sub { exit }; $SIG{PIPE} = 'IGNORE';
die "panic: no header\n" if $ARGV[0] eq 'needs-header' && -z '/data/header';
unless (-s '/data/header') { open my $file, '>', '/data/header' or die $!; syswrite $file, "1\n" }
my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 128, ReuseAddr => 1) or die $!;
my %values;
while (1) {
  my $client = $server->accept or next;
  my ($key, $value) = <$client> =~ m{^\w+ /([^/ ]+)(?:/(\S+))?} or next;
  while (<$client>) { last if /^\r?$/ }
  $values{$key} = $value if defined $value;
  my $body = $values{$key} // '';
  print $client "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: ", length $body, "\r\n\r\n$body";
}
