package io.heliograph.access.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.Mapping;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SniHandlersTest {

  @Test
  void connection_outlives_the_handshake_timeout_of_the_handler_that_was_taken_out() {
    Mapping<String, SslContext> never =
        host -> {
          throw new AssertionError(host);
        };
    EmbeddedChannel connection = new EmbeddedChannel(new SniHandler(never, 15_000));

    SniHandlers.replace(connection.pipeline(), new ChannelInboundHandlerAdapter());
    connection.advanceTimeBy(1, TimeUnit.MINUTES);
    connection.runPendingTasks();

    assertThat(connection.isOpen()).isTrue();
  }
}
