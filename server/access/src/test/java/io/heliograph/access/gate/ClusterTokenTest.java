package io.heliograph.access.gate;

import static io.heliograph.access.Permission.ADMINISTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ClusterTokenTest {
  private static final String SECRET = "0123456789abcdef".repeat(2);
  private static final String HEADER = "authorization: Bearer " + SECRET;
  private static final String INTERNAL = "heliograph.internal.ShardService/Call";

  private final GateFixture fixture = new GateFixture();
  private final ClusterToken token;

  ClusterTokenTest(@TempDir Path directory) throws IOException {
    token = ClusterToken.read(Files.writeString(directory.resolve("token"), SECRET + "\n"));
  }

  @Test
  void internal_service_accepts_only_the_cluster_token() throws Exception {
    ServerInterceptor gate = fixture.gate(Optional.of(token)).grpc();

    assertThat(
            TestCall.start(gate, INTERNAL, "authorization: " + token.authorization()).isAdmitted())
        .isTrue();
    for (String other :
        List.of(
            "", HEADER + "0", fixture.token(ADMINISTER), "cookie: heliograph_session=" + SECRET)) {
      assertThat(TestCall.start(gate, INTERNAL, other).error())
          .startsWith("UNAUTHENTICATED: authorization: not the cluster token");
    }
    assertThat(TestCall.start(fixture.gate().grpc(), INTERNAL, HEADER).isAdmitted())
        .as("a server without a cluster token")
        .isFalse();
  }

  @Test
  void cluster_token_opens_no_other_service() {
    ServerInterceptor gate = fixture.gate(Optional.of(token)).grpc();

    assertThat(TestCall.start(gate, "AdminService/GetStatus", HEADER).error())
        .contains("the token is invalid");
  }

  @Test
  void server_without_authentication_still_guards_the_internal_service() throws Exception {
    assertThat(Exchange.through(token.guard(), "POST /" + INTERNAL).status()).isEqualTo(401);
    assertThat(Exchange.through(token.guard(), "POST /" + INTERNAL, HEADER).isAdmitted()).isTrue();
    assertThat(Exchange.through(token.guard(), "GET /metrics").isAdmitted()).isTrue();
  }
}
