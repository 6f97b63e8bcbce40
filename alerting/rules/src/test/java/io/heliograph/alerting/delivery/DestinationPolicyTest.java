package io.heliograph.alerting.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import io.heliograph.testkit.Seeds;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The resolver is a stub: these tests neither query DNS nor open a connection. */
class DestinationPolicyTest {

  private static List<String> words(String text) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(text);
  }

  @ParameterizedTest
  @CsvSource({
    "'', link-local, h, 10.0.0.1, ''",
    "'', link-local, h, '', ''",
    "'', link-local, h, 169.254.1.1, is in alerts.denied",
    "'', link-local, h, 192.0.2.1 fe80::1, is in alerts.denied",
    "'', private, h, ::ffff:172.31.0.1, is in alerts.denied",
    "'', private, h, 2002:a00:1::1, is in alerts.denied",
    "'', private, h, 172.32.0.1, ''",
    "'', loopback, h, ::1, is in alerts.denied",
    "'', loopback, 0x7f000001, '', is in alerts.denied",
    "'', loopback, 0177.0.0.1, 192.0.2.1, is in alerts.denied",
    "'', bad.example, BAD.example., 192.0.2.1, is in alerts.denied",
    "*.example.com, '', a.b.example.com, 192.0.2.1, ''",
    "*.example.com, '', badexample.com, 192.0.2.1, not in alerts.allowed",
    "*.example.com, private, a.example.com, 10.0.0.1, is in alerts.denied",
    "192.0.2.0/25 2001:db8::/32, '', h, 192.0.2.127 2001:db8::1, ''",
    "192.0.2.0/25, '', h, 192.0.2.1 192.0.2.128, not in alerts.allowed",
    "0.0.0.0/0, '', h, '', not in alerts.allowed"
  })
  void host_isCheckedByNameAndByEveryAddress(
      String allowed, String denied, String host, String addresses, String rejection) {
    DestinationPolicy policy =
        new DestinationPolicy(
            words(allowed),
            words(denied),
            _ ->
                words(addresses).stream()
                    .map(InetAddresses::forString)
                    .toArray(InetAddress[]::new));
    Throwable thrown = catchThrowable(() -> policy.check(host));
    if (rejection.isEmpty()) {
      assertThat(thrown).isNull();
    } else {
      assertThat(thrown).hasMessageContaining(rejection);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/33", "10.0.0", "https://h", "h:80", "*"})
  void invalidEntry_namesTheSetting(String entry) {
    assertThatThrownBy(() -> DestinationPolicy.of(List.of(), List.of(entry)))
        .hasMessageStartingWith("alerts.denied-destinations: '" + entry + "'");
  }

  @Test
  void randomEntries_areParsedOrRejectedWithAReason() {
    SplittableRandom random = Seeds.random("DestinationPolicyTest");
    List<String> parts = words("10.0.0.0 :: / . * a 1 128 999 ffff: - %");
    for (int round = 0; round < 5_000; round++) {
      String entry =
          String.join(
              "", random.ints(random.nextInt(5), 0, parts.size()).mapToObj(parts::get).toList());
      Throwable thrown =
          catchThrowable(
              () -> HostList.parse(List.of(entry)).hasAddress(InetAddress.getLoopbackAddress()));
      if (thrown != null) {
        assertThat(thrown).as(entry).hasMessageContaining("(expected: a host name");
      }
    }
  }
}
