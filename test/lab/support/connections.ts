import { quote } from "#provider/shell-file";
import type { LabSite } from "./site";

/**
 * Answers HTTP on the ports in its arguments, at all addresses, with $STATUS or else 200, which a
 * request with a cookie always gets. In Perl, which every Debian has.
 */
export const server = String.raw`use IO::Socket::IP;
$SIG{PIPE} = "IGNORE";
$SIG{TERM} = sub { exit };
for my $port (@ARGV) {
  next if fork;
  my $socket = IO::Socket::IP->new(LocalHost => "::", LocalPort => $port, V6Only => 0, GetAddrInfoFlags => 0, Listen => 50, ReuseAddr => 1) or die $@;
  while (my $client = $socket->accept) {
    my $status = $ENV{STATUS} // 200;
    while (<$client>) { last if /^\r?$/; $status = 200 if /^Cookie:/i }
    print $client "HTTP/1.0 $status OK\r\n\r\nhello\n";
  }
}
sleep;
`;

/** Connects to each "HOST:PORT" in its arguments, all at once. */
const client = String.raw`use IO::Socket::IP;
for my $target (@ARGV) {
  next if fork;
  my ($host, $port) = $target =~ /(.*):(.*)/;
  my $socket = IO::Socket::IP->new(PeerHost => $host, PeerPort => $port, GetAddrInfoFlags => 0, Timeout => 20);
  print "$target ", $socket ? "open" : $!{ETIMEDOUT} ? "dropped" : $@, "\n";
  exit;
}
1 while wait > 0;
`;

/**
 * What becomes of a TCP connection from the container that is named like its release to each
 * target: "open", "dropped", or the error, such as a name that does not resolve.
 * @param targets "HOST:PORT" by a name that the result uses too
 */
export async function connections(
  site: LabSite,
  release: string,
  targets: Readonly<Record<string, string>>,
): Promise<Record<string, string | undefined>> {
  const command = ["perl", "-e", client, ...Object.values(targets)].map(quote).join(" ");
  const output = await site.on(
    "workstation",
    `kubectl -n ${release} exec deployment/${release} -- ${command}`,
  );
  const resultOf = (target: string) =>
    output
      .split("\n")
      .find((line) => line.startsWith(`${target} `))
      ?.slice(target.length + 1);
  return Object.fromEntries(
    Object.entries(targets).map(([name, target]) => [name, resultOf(target)]),
  );
}
