package io.heliograph.gateway.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.api.v1.SubjectState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class SharedJsonTest {

  private final SharedJson json = new SharedJson();
  private final SubjectState message =
      SubjectState.newBuilder().setReason("x".repeat(10_000)).build();

  private byte[] body(String encodings) {
    RequestHeaders request =
        RequestHeaders.of(
            HttpMethod.POST, "/", "cache-control", "max-age=10", "accept-encoding", encodings);
    return json.toResponse(request, message).aggregate().join().content().array();
  }

  @Test
  void message_is_compressed_once_for_the_clients_that_accept_it() throws IOException {
    byte[] compressed = body("gzip, br");

    assertThat(body("br, gzip")).isSameAs(compressed);
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      assertThat(in.readAllBytes())
          .isEqualTo(MessageJson.write(message))
          .isEqualTo(body("gzip;q=0"));
    }
  }
}
