package io.heliograph.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class UnusedPortTest {

  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  @Test
  void port_refuses_connections_and_stays_bound() throws IOException {
    try (UnusedPort port = UnusedPort.reserve();
        Socket other = new Socket()) {
      assertThatThrownBy(() -> new Socket(HOST, port.number()).close())
          .isInstanceOf(ConnectException.class);
      assertThatThrownBy(() -> other.bind(new InetSocketAddress(HOST, port.number())))
          .isInstanceOf(BindException.class);
    }
  }

  @Test
  void server_can_listen_on_the_port() throws IOException {
    try (UnusedPort port = UnusedPort.reserve();
        ServerSocket _ = new ServerSocket(port.number(), 1, HOST);
        Socket client = new Socket(HOST, port.number())) {
      assertThat(client.isConnected()).isTrue();
    }
  }
}
