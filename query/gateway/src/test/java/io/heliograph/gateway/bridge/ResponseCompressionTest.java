package io.heliograph.gateway.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.stream.SubscriptionOption;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

class ResponseCompressionTest {

  @Test
  void chunks_share_no_buffer_with_the_encoder() throws Exception {
    byte[] body = new byte[2_000];
    new Random(1).nextBytes(body);
    HttpRequest request =
        HttpRequest.of(
            RequestHeaders.of(HttpMethod.GET, "/", HttpHeaderNames.ACCEPT_ENCODING, "gzip"));
    HttpResponse response =
        ResponseCompression.ofText(
                (_, _) -> HttpResponse.of(HttpStatus.OK, MediaType.JSON_UTF_8, body))
            .serve(ServiceRequestContext.of(request), request);

    SlowSocket socket = new SlowSocket();
    response.subscribe(socket, SubscriptionOption.WITH_POOLED_OBJECTS);

    try (var decoded = new GZIPInputStream(new ByteArrayInputStream(socket.sent.join()))) {
      assertThat(decoded.readAllBytes()).isEqualTo(body);
    }
    assertThat(socket.chunks).noneMatch(HttpData::isPooled);
  }

  /** Keeps all chunks until the response has ended. */
  private static final class SlowSocket implements Subscriber<HttpObject> {

    final CompletableFuture<byte[]> sent = new CompletableFuture<>();
    final List<HttpData> chunks = new ArrayList<>();

    @Override
    public void onSubscribe(Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(HttpObject part) {
      if (part instanceof HttpData chunk) {
        chunks.add(chunk);
      }
    }

    @Override
    public void onError(Throwable cause) {
      sent.completeExceptionally(cause);
    }

    @Override
    public void onComplete() {
      sent.complete(Bytes.concat(chunks.stream().map(HttpData::array).toArray(byte[][]::new)));
    }
  }
}
