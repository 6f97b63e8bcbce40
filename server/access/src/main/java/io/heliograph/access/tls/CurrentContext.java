package io.heliograph.access.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/** For gRPC, which takes one context for good: each connection gets the newest. Thread-safe. */
final class CurrentContext extends SslContext {

  private final Supplier<SslContext> current;

  CurrentContext(Supplier<SslContext> current) {
    this.current = current;
  }

  @Override
  public boolean isClient() {
    return false;
  }

  @Override
  public List<String> cipherSuites() {
    return current.get().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // Abstract, and gRPC asks for it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current.get().applicationProtocolNegotiator();
  }

  /**
   * The engine of a handler decrypts all that was read into one buffer. One that is asked for by
   * itself takes record after record, and HTTP/2 has to copy each frame together again.
   */
  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return current.get().newHandler(allocator).engine();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
    return current.get().newEngine(allocator, peerHost, peerPort);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current.get().sessionContext();
  }
}
