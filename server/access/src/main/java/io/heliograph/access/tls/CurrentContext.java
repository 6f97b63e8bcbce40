package io.heliograph.access.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * Delegates to the latest context for each connection, because gRPC accepts only one fixed context.
 * Thread-safe.
 */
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
  @SuppressWarnings("deprecation") // The method is abstract, and gRPC calls it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current.get().applicationProtocolNegotiator();
  }

  /**
   * Uses a handler's engine, which decrypts all available input into one buffer. A standalone
   * engine decrypts one record at a time, which forces HTTP/2 to reassemble each frame by copying.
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
