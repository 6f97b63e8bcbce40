package io.heliograph.access.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS for outgoing connections. The files are checked for changes for each new engine and each new
 * socket factory. Thread-safe.
 */
public final class OutgoingTls extends SSLContextSpi {

  /** The files of the client certificate for mutual TLS. */
  public record ClientCertificate(PemFile certificate, PemFile key) {}

  private record CachedContext(
      Optional<List<X509Certificate>> own, Optional<KeyAndChain> identity, SSLContext context) {}

  private final Optional<Supplier<List<X509Certificate>>> authorities;
  private final Optional<Supplier<KeyAndChain>> identity;
  private @Nullable CachedContext cached;

  private OutgoingTls(
      Optional<PemFile> authorities, Optional<ClientCertificate> clientCertificate) {
    this.authorities =
        authorities.map(
            file -> new Reloaded<>(List.of(file), pem -> pem.get(0).certificates()).onDemand(true));
    // The ports use the same files, and already log warnings about them.
    this.identity =
        clientCertificate.map(files ->
            new Reloaded<>(
                    List.of(files.certificate(), files.key()),
                    pem -> KeyAndChain.of(pem.get(0), pem.get(1)))
                .onDemand(false));
  }

  /**
   * @param authorities CA certificates to trust in addition to the system's
   * @throws TlsFileException if a file is unusable
   */
  public static SSLContext context(
      Optional<PemFile> authorities, Optional<ClientCertificate> clientCertificate) {
    OutgoingTls tls = new OutgoingTls(authorities, clientCertificate);
    return new SSLContext(tls, tls.current().getProvider(), "TLS") {};
  }

  /** The system's and the file's CA certificates as PEM, for clients that accept no TLS context. */
  public static String trustedPem(PemFile authorities) {
    try {
      StringBuilder pem = new StringBuilder();
      for (X509Certificate authority : withSystemAuthorities(authorities.read().certificates())) {
        pem.append("-----BEGIN CERTIFICATE-----\n")
            .append(Base64.getMimeEncoder().encodeToString(authority.getEncoded()))
            .append("\n-----END CERTIFICATE-----\n");
      }
      return pem.toString();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot read the system CA certificates", e);
    }
  }

  private synchronized SSLContext current() {
    Optional<List<X509Certificate>> own = authorities.map(Supplier::get);
    Optional<KeyAndChain> clientCertificate = identity.map(Supplier::get);
    if (cached == null
        || !cached.own().equals(own)
        || !cached.identity().equals(clientCertificate)) {
      try {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
            clientCertificate.isPresent() ? keyManagers(clientCertificate.get()) : null,
            own.isPresent() ? trustManagers(own.get()) : null,
            null);
        cached = new CachedContext(own, clientCertificate, context);
      } catch (GeneralSecurityException | IOException e) {
        throw new IllegalStateException("cannot set up TLS for outgoing connections", e);
      }
    }
    return cached.context();
  }

  private static KeyManager[] keyManagers(KeyAndChain identity)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    char[] emptyPassword = {};
    store.setKeyEntry(
        "own", identity.key(), emptyPassword, identity.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, emptyPassword);
    return keys.getKeyManagers();
  }

  private static TrustManager[] trustManagers(List<X509Certificate> own)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (X509Certificate authority : withSystemAuthorities(own)) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    return trustManagers(store);
  }

  private static TrustManager[] trustManagers(@Nullable KeyStore store)
      throws GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  private static List<X509Certificate> withSystemAuthorities(List<X509Certificate> own)
      throws GeneralSecurityException {
    List<X509Certificate> all = new ArrayList<>(own);
    for (TrustManager manager : trustManagers((KeyStore) null)) {
      if (manager instanceof X509TrustManager x509) {
        all.addAll(List.of(x509.getAcceptedIssuers()));
      }
    }
    return all;
  }

  /** Never leaves memory; PKCS #12 would spend time on encrypting the key. */
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  @Override
  protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
      throws KeyManagementException {
    throw new KeyManagementException("this context is initialized from its PEM files");
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String host, int port) {
    SSLEngine engine = current().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    return current().createSSLEngine();
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    return current().getSocketFactory();
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    return current().getServerSocketFactory();
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    return current().getServerSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return current().getClientSessionContext();
  }
}
