package io.heliograph.objectstore.s3;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;

/** A loopback proxy that can close a connection when the server starts to respond. */
final class ResponseDroppingProxy implements AutoCloseable {

  private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

  private final ServerSocket listener;
  private final int serverPort;
  private final AtomicBoolean losesNext = new AtomicBoolean();

  private ResponseDroppingProxy(ServerSocket listener, int serverPort) {
    this.listener = listener;
    this.serverPort = serverPort;
  }

  private interface Relay {
    void run() throws IOException;
  }

  static ResponseDroppingProxy start(String endpoint) throws IOException {
    var proxy =
        new ResponseDroppingProxy(new ServerSocket(0, 16, HOST), URI.create(endpoint).getPort());
    inBackground(() -> {
      while (true) {
        Socket client = proxy.listener.accept();
        inBackground(() -> proxy.relay(client));
      }
    });
    return proxy;
  }

  String endpoint() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  void loseNextResponse() {
    losesNext.set(true);
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private void relay(Socket client) throws IOException {
    try (client;
        Socket server = new Socket(HOST, serverPort)) {
      inBackground(() -> {
        client.getInputStream().transferTo(server.getOutputStream());
        server.shutdownOutput();
      });
      byte[] bytes = new byte[8192];
      for (int count; (count = server.getInputStream().read(bytes)) > 0; ) {
        if (losesNext.getAndSet(false)) {
          return;
        }
        client.getOutputStream().write(bytes, 0, count);
      }
    }
  }

  private static void inBackground(Relay relay) {
    Thread.ofVirtual()
        .start(() -> {
          try {
            relay.run();
          } catch (IOException _) {
            // One of its sockets was closed.
          }
        });
  }
}
