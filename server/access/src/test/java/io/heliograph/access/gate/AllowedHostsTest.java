package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.linecorp.armeria.common.util.SystemInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedHostsTest {
  private static final AllowedHosts HOSTS =
      AllowedHosts.localAnd(List.of(" Heliograph.test:4319", "*.corp.test", "::1", "[fd00::1]:80"));

  @ParameterizedTest
  @CsvSource({
    "localhost:4319, true",
    "app.localhost, true",
    "host.docker.internal:4319, true",
    "192.0.2.1:4319, true",
    "[2001:db8::1]:4319, true",
    "HELIOGRAPH.test.:80, true",
    "a.b.corp.test, true",
    "corp.test, false",
    "othercorp.test, false",
    "a.heliograph.test, false",
    "localhost.other.test, false",
    "127.0.0.1.other.test, false"
  })
  void host_is_accepted_only_if_no_other_site_controls_it(String host, boolean isAccepted) {
    assertThat(HOSTS.accepts(host).join()).isEqualTo(isAccepted);
  }

  @ParameterizedTest
  @CsvSource({
    "heliograph:4319, true",
    "project_heliograph_1, true",
    "heliograph.watch.svc:4319, true",
    "heliograph-0.servers.watch.svc.cluster.local.:4319, true",
    "ip-10-0-0-1.ec2.internal, true",
    "nas.home.arpa, true",
    "heliograph.watch, false",
    "heliograph.svc.other.test, false",
    "other.testlocal, false",
    "other.test:1@heliograph, false"
  })
  void private_name_is_accepted_only_on_request(String host, boolean isPrivate) {
    assertThat(HOSTS.andPrivateNames().accepts(host).join()).isEqualTo(isPrivate);
    assertThat(HOSTS.accepts(host).join()).isFalse();
  }

  @Test
  void name_of_the_machine_is_accepted() {
    assertThat(HOSTS.accepts(SystemInfo.hostname() + ":4319").join()).isTrue();
  }

  @Test
  void star_turns_the_check_off() {
    assertThat(AllowedHosts.localAnd(List.of("*")).accepts("other.test").join()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "http://a.test", "a.test/path", "*a.test", "a.*.test"})
  void entry_that_is_no_host_name_is_rejected(String entry) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AllowedHosts.localAnd(List.of(entry)))
        .withMessageStartingWith("'" + entry + "' (expected: a host name");
  }
}
