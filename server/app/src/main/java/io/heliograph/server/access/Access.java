package io.heliograph.server.access;

import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.BindableService;
import io.grpc.netty.NettyServerBuilder;
import io.heliograph.access.Identity;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditLog;
import io.heliograph.access.credential.AccessApi;
import io.heliograph.access.credential.AdminToken;
import io.heliograph.access.credential.CookieSessions;
import io.heliograph.access.credential.CredentialRegistry;
import io.heliograph.access.gate.ClusterToken;
import io.heliograph.access.gate.Gate;
import io.heliograph.access.gate.SiteGate;
import io.heliograph.access.login.LoginConfig;
import io.heliograph.access.login.LoginPaths;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryService;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.receiver.connection.PortGuard;
import io.heliograph.receiver.ingest.InternalRequests;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up the server's authentication, authorization and audit log. Thread-safe. */
public final class Access implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Access.class);

  private final ServerTls tls;
  private final CredentialRegistry credentials;
  private final AccessApi api;

  /** Empty without authentication. */
  private final Optional<Gate> gate;

  private final Settings settings;
  private final Consumer<ServerBuilder> paths;
  private final Audit audit;

  /**
   * The storage of tokens and of the audit log.
   *
   * @param root the data directory
   * @param areDocumentsReady whether the document store has caught up with the log since startup
   * @param backup uploads the log now, and returns a warning if that failed
   * @param isShared whether other servers share the log
   * @param limits receives the limits on credentials
   */
  public record Dependencies(
      Path root,
      IngestLog log,
      DocumentStore documents,
      DocumentChanges changes,
      BooleanSupplier areDocumentsReady,
      Supplier<Optional<String>> backup,
      boolean isShared,
      InstantSource clock,
      Consumer<LimitSource> limits,
      UpgradeGate upgradeGate) {}

  private Access(
      Settings settings,
      ServerTls tls,
      CredentialRegistry credentials,
      AccessApi api,
      Optional<Gate> gate,
      Consumer<ServerBuilder> paths,
      Audit audit) {
    this.settings = settings;
    this.tls = tls;
    this.credentials = credentials;
    this.api = api;
    this.gate = gate;
    this.paths = paths;
    this.audit = audit;
  }

  /**
   * Creates the admin token if it is needed and missing, and warns about unprotected ports.
   *
   * @throws ConfigException if the settings or their files are invalid
   */
  public static Access open(Settings settings, ServerTls tls, Dependencies dependencies) {
    Optional<LoginConfig> provider = LoginSettings.read(settings);
    List<String> warnings = PortWarnings.of(settings, tls);
    warnings.forEach(log::warn);
    GetIdentityResponse server = describe(settings, tls, provider.isPresent(), warnings);
    InstantSource clock = dependencies.clock();
    TrustedProxies proxies = SiteSettings.proxies(settings);
    StoredTeams teams = new StoredTeams(dependencies.documents());
    if (!settings.enabled(ConfigKey.AUTH_ENABLED)) {
      CredentialRegistry credentials = credentials(dependencies, Optional.empty());
      AccessApi api = new AccessApi(credentials, teams, server, clock);
      return new Access(
          settings, tls, credentials, api, Optional.empty(), builder -> {}, Audit.NONE);
    }
    CredentialRegistry credentials =
        credentials(dependencies, Optional.of(adminToken(settings, !dependencies.isShared())));
    dependencies.limits().accept(credentials);
    Audit audit = audit(settings, dependencies);
    CookieSessions sessions =
        new CookieSessions(
            credentials,
            audit,
            settings.duration(ConfigKey.AUTH_SESSION_DURATION),
            new CookieSessions.Site(
                ServerTls.externalUrl(settings).startsWith("https:"),
                SiteSettings.basePath(settings),
                proxies),
            clock);
    Optional<LoginPaths> login =
        provider.map(
            config -> new LoginPaths(config, ServerTls.outgoing(settings), sessions, teams, clock));
    return new Access(
        settings,
        tls,
        credentials,
        new AccessApi(credentials, teams, server, clock),
        Optional.of(new Gate(credentials, teams, audit, proxies, clusterToken(settings))),
        builder -> {
          sessions.install(builder);
          login.ifPresent(paths -> paths.install(builder));
        },
        audit);
  }

  private static CredentialRegistry credentials(
      Dependencies dependencies, Optional<AdminToken> admin) {
    return new CredentialRegistry(
        new CredentialDocuments(
            dependencies.documents(),
            dependencies.changes(),
            dependencies.areDocumentsReady(),
            dependencies.backup(),
            dependencies.upgradeGate()),
        admin,
        dependencies.clock(),
        new SecureRandom());
  }

  private static Audit audit(Settings settings, Dependencies dependencies) {
    return settings.enabled(ConfigKey.AUTH_AUDIT)
        ? AuditLog.start(
            request -> append(dependencies, request),
            settings.enabled(ConfigKey.AUTH_AUDIT_QUERIES),
            dependencies.clock())
        : Audit.NONE;
  }

  private static GetIdentityResponse describe(
      Settings settings, ServerTls tls, boolean hasProvider, List<String> warnings) {
    return GetIdentityResponse.newBuilder()
        .setRequiresAuthentication(settings.enabled(ConfigKey.AUTH_ENABLED))
        .setHasProvider(hasProvider)
        .addAllWarnings(warnings)
        .addAllTlsPorts(names(tls::isEncrypted))
        .addAllClientCertificatePorts(names(tls::requestsClientCertificate))
        .build();
  }

  private static List<String> names(Predicate<Port> filter) {
    return Stream.of(Port.values()).filter(filter).map(Port::toString).toList();
  }

  private static boolean append(Dependencies dependencies, byte[] request)
      throws InterruptedException {
    long now = UnixNanos.of(dependencies.clock().instant());
    try {
      return InternalRequests.append(
              dependencies.log(), Signal.LOGS, Identity.AUDIT_TENANT, now, request)
          .get()
          .isEmpty();
    } catch (ExecutionException e) {
      return false;
    }
  }

  /** Ends the sessions whose logout may have been in a lost document file. */
  public void endOutdatedSessions() throws InterruptedException {
    credentials.endSessionsThatMayBeRevoked();
  }

  /** The audit log, which discards events unless it is enabled. */
  public Audit audit() {
    return audit;
  }

  /** The Authorization header for requests to other servers; empty without authentication. */
  public static Optional<String> ofServers(Settings settings) {
    return settings.enabled(ConfigKey.AUTH_ENABLED)
        ? Optional.of(adminToken(settings, false).authorization())
        : Optional.empty();
  }

  /**
   * The token for queries between shards; empty if none is set.
   *
   * @throws ConfigException if the file is invalid, or a shard server or receiver with
   *     authentication has none
   */
  public static Optional<ClusterToken> clusterToken(Settings settings) {
    ConfigKey key = ConfigKey.CLUSTER_TOKEN_FILE;
    String expected =
        " (expected: the same file on all servers, generated with openssl rand -hex 32)";
    if (settings.text(key).isEmpty()) {
      if (settings.enabled(ConfigKey.AUTH_ENABLED) && Role.of(settings) != Role.FRONT) {
        throw new ConfigException(key.key() + ": not set, but auth.enabled is true" + expected);
      }
      return Optional.empty();
    }
    ClusterToken token;
    try {
      token =
          ClusterToken.read(Path.of(settings.text(ConfigKey.DATA_DIR)).resolve(settings.text(key)));
    } catch (IOException | InvalidPathException e) {
      // The message omits the setting, which may be the token itself.
      String reason = e instanceof FileSystemException ? ": " + FileErrors.reason(e) : "";
      throw new ConfigException(
          key.key() + ": cannot be read, or has no token" + reason + expected);
    }
    if (ofServers(settings).filter(token.authorization()::equals).isPresent()) {
      throw new ConfigException(
          key.key() + ": the same as the admin token (expected: a token of its own)");
    }
    return Optional.of(token);
  }

  /**
   * @param mayCreate false in a cluster, where each server would create a different token
   */
  private static AdminToken adminToken(Settings settings, boolean mayCreate) {
    ConfigKey key = ConfigKey.AUTH_ADMIN_TOKEN_FILE;
    Path file = Path.of(settings.text(ConfigKey.DATA_DIR)).resolve(settings.text(key));
    try {
      if (!Files.notExists(file)) {
        return AdminToken.read(file);
      }
      if (!mayCreate) {
        throw new ConfigException(
            "%s: '%s' does not exist (expected: the same file on all servers, generated with openssl rand -hex 32)"
                .formatted(key.key(), file));
      }
      AdminToken created = AdminToken.make(file, new SecureRandom());
      log.info("the admin token is in {}", file);
      return created;
    } catch (IOException e) {
      throw new ConfigException(key.key() + ": '" + file + "': " + FileErrors.reason(e));
    }
  }

  /** TLS, then the checks of Host and Origin, then the gate. */
  public PortGuard guard(Port port) {
    PortGuard encryption = tls.guard(port);
    SiteGate site =
        new SiteGate(SiteSettings.hosts(settings, port), SiteSettings.origins(settings), gate);
    return new PortGuard() {
      @Override
      public void listen(ServerBuilder builder, InetSocketAddress address) {
        encryption.listen(builder, address);
        gate.map(Gate::http).ifPresent(builder::decorator);
        if (gate.isEmpty() && port == Port.QUERY) {
          clusterToken(settings).map(ClusterToken::guard).ifPresent(builder::decorator);
        }
        builder.decorator(site);
      }

      @Override
      public void protect(NettyServerBuilder builder) {
        encryption.protect(builder);
        gate.ifPresent(present -> builder.intercept(present.grpc()));
        builder.intercept(site);
      }
    };
  }

  /**
   * The gate for all API calls, including the gateway's, and the token service.
   *
   * @param others more services that need the caller's identity
   */
  public QueryService.Access api(BindableService... others) {
    return new QueryService.Access(
        gate.map(Gate::grpc).stream().toList(),
        Stream.concat(Stream.of(api), Stream.of(others)).toList());
  }

  /** Adds the login and logout routes. */
  public void install(ServerBuilder builder) {
    paths.accept(builder);
  }

  @Override
  public void close() {
    if (audit instanceof AuditLog running) {
      running.close();
    }
  }
}
