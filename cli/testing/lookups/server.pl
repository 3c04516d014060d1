# Responds to each request with status 200, after it has looked up the name in LOOKS_UP. If a name that it has found is missing, it dies, or
# with PATIENT it responds with 503. From its tenth request on, it also needs the name in NEEDS, and exits without a word if that is missing.
use strict; use IO::Socket::INET;
$SIG{TERM} = sub { exit }; $SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 128, ReuseAddr => 1) or die $!;
my ($wasFound, $requests);
while (1) {
  my $client = $server->accept or next;
  while (<$client>) { last if /^\r?$/ }
  exit 1 if $ENV{NEEDS} && ++$requests >= 10 && !gethostbyname $ENV{NEEDS};
  my $isFound = !$ENV{LOOKS_UP} || gethostbyname $ENV{LOOKS_UP};
  die "panic: $ENV{LOOKS_UP} has no address\n" if $wasFound && !$isFound && !$ENV{PATIENT};
  $wasFound ||= $isFound;
  print $client 'HTTP/1.1 ', ($isFound ? 200 : 503), " Done\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
}
