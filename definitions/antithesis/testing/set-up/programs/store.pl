# Answers "add ELEMENT" and "has ELEMENT". The argument is the next store, which gets each element too.
use IO::Socket::INET;

my ($next) = @ARGV;
my $server = IO::Socket::INET->new(LocalPort => 7000, Listen => 128, ReuseAddr => 1) or die $!;
my %elements;
$SIG{PIPE} = 'IGNORE';

sub line_of {
  my ($peer) = @_;
  vec(my $wanted = '', fileno $peer, 1) = 1;
  return select($wanted, undef, undef, 0.3) > 0 ? <$peer> // '' : '';
}

sub pass_on {
  my $peer = IO::Socket::INET->new(PeerAddr => "$next:7000", Timeout => 0.3) or return 0;
  print $peer "add $_[0]\n";
  return line_of($peer) eq "yes\n";
}

while (1) {
  my $peer = $server->accept or next;
  my ($request, $element) = split ' ', line_of($peer);
  $elements{$element} = 1 if $request eq 'add' && (!$next || pass_on($element) || $ENV{ACKNOWLEDGE} eq 'early');
  print $peer $elements{$element} ? "yes\n" : "no\n";
}
