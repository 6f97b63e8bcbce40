package io.heliograph.objectstore.s3;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Gets a socket factory from the context for each new socket, so that changed certificate
 * authorities take effect. The JDK reuses a connection only with the factory that created it, so
 * this wrapper stays the same. Thread-safe.
 */
final class CurrentTlsSockets extends SSLSocketFactory {

  private final SSLContext context;

  CurrentTlsSockets(SSLContext context) {
    this.context = context;
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return context.getSocketFactory().getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return context.getSocketFactory().getSupportedCipherSuites();
  }

  @Override
  public Socket createSocket() throws IOException {
    return context.getSocketFactory().createSocket();
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    return context.getSocketFactory().createSocket(plain, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return context.getSocketFactory().createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return context.getSocketFactory().createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return context.getSocketFactory().createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return context.getSocketFactory().createSocket(host, port, local, localPort);
  }
}
