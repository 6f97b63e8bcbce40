package io.heliograph.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedProxiesTest {

  private static final TrustedProxies PROXIES =
      TrustedProxies.of(List.of("127.0.0.1", "10.0.0.0/8", "fd00::/8"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.0.2.9 | 192.0.2.1 | 192.0.2.9",
        "127.0.0.2 | 192.0.2.1 | 127.0.0.2",
        "127.0.0.1 | '' | 127.0.0.1",
        "127.0.0.1 | 192.0.2.1 | 192.0.2.1",
        "127.0.0.1 | 192.0.2.66, 192.0.2.1, 10.1.2.3 | 192.0.2.1",
        "127.0.0.1 | 192.0.2.66 & 192.0.2.1 | 192.0.2.1",
        "127.0.0.1 | 192.0.2.66, unknown | 127.0.0.1",
        "127.0.0.1 | 10.0.0.1, 10.0.0.2 | 10.0.0.1",
        "fd00::1 | 192.0.2.1:4711 | 192.0.2.1",
        "10.0.0.1 | [2001:db8::1]:4711, fd00::2 | 2001:db8:0:0:0:0:0:1"
      })
  void client_is_the_nearest_hop_that_is_not_trusted(String peer, String lines, String client) {
    assertThat(PROXIES.clientOf(InetAddress.ofLiteral(peer), Splitter.on('&').split(lines)))
        .isEqualTo(client);
  }

  @Test
  void any_header_gives_an_address_and_cannot_hide_the_last_hop() {
    SplittableRandom random = new SplittableRandom(36);
    List<String> pieces = List.of("10", "1", ".", ":", "::", "[", "]", ",", " ", "%", "f", "é");
    InetAddress proxy = InetAddress.ofLiteral("127.0.0.1");
    for (int round = 0; round < 2_000; round++) {
      StringBuilder header = new StringBuilder();
      random.ints(random.nextInt(10), 0, pieces.size()).forEach(i -> header.append(pieces.get(i)));

      assertThat(PROXIES.clientOf(proxy, List.of(header.toString())))
          .matches("[\\p{XDigit}.:]+(%.*)?");
      assertThat(PROXIES.clientOf(proxy, List.of(header + ", 192.0.2.1"))).isEqualTo("192.0.2.1");
    }
  }
}
