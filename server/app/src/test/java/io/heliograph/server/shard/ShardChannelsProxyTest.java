package io.heliograph.server.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardChannelsProxyTest {

  /** The listener is both the proxy and the shard, so its first bytes show which one was meant. */
  @Test
  void channel_ignoresTheProxyOfTheJvm() throws IOException {
    ProxySelector original = ProxySelector.getDefault();
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
      ProxySelector.setDefault(
          ProxySelector.of(new InetSocketAddress(loopback, listener.getLocalPort())));
      ManagedChannel channel =
          new ShardChannels(Settings.resolve(Optional.empty(), Map.of(), Map.of()))
              .apply("http://127.0.0.1:" + listener.getLocalPort());
      var _ = channel.getState(true);
      try (Socket client = listener.accept()) {
        assertThat(client.getInputStream().readNBytes(7))
            .asString(StandardCharsets.US_ASCII)
            .isEqualTo("PRI * H");
      } finally {
        channel.shutdownNow();
      }
    } finally {
      ProxySelector.setDefault(original);
    }
  }
}
