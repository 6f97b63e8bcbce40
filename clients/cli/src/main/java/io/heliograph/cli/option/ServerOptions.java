package io.heliograph.cli.option;

import io.heliograph.cli.query.ServiceFilter;
import io.heliograph.cli.text.Completeness;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.IngestClient;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for connecting to a server. */
public final class ServerOptions {

  private static final Pattern ADDRESS =
      Pattern.compile("(?i)(?:(https?)://)?(\\[[0-9a-f:.]+]|[^:/@\\s]+)(:\\d{1,5})?/?");

  private static final Pattern TENANT = Pattern.compile("[!-~]+");

  private record Address(boolean isTls, String hostAndPort) {

    String url() {
      return (isTls ? "https://" : "http://") + hostAndPort;
    }
  }

  private final Environment environment;
  private @Nullable ServiceFilter filter;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description =
          "query port of the server, or its URL (default: $HELIOGRAPH_URL, else 127.0.0.1:4319)",
      defaultValue = "${env:HELIOGRAPH_URL:-127.0.0.1:4319}")
  private String address = "127.0.0.1:4319";

  @Mixin private final CredentialOptions credentials;

  @Option(names = "--tenant", paramLabel = "NAME", description = "tenant to query")
  private @Nullable String tenant;

  @Option(
      names = "--strong",
      description = "wait until all previously acknowledged data is searchable")
  private boolean isStrong;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  @SuppressWarnings("unused") // read by picocli
  private boolean isHelpWanted;

  public ServerOptions(Environment environment) {
    this.environment = environment;
    this.credentials = new CredentialOptions(environment.variables());
  }

  /** Creates a client, which the caller must close. */
  public HeliographClient connect() {
    return connect(Optional.empty());
  }

  /**
   * Creates a client for making changes.
   *
   * @param principal the author of the changes
   */
  public HeliographClient connect(Optional<String> principal) {
    return connect(parse(address), principal, read(true));
  }

  /** Creates a client whose reads are strong, with or without {@code --strong}. */
  public HeliographClient connectStrongly() {
    return connectStrongly(Optional.empty());
  }

  /** Like {@link #connectStrongly()}, with the author of changes. */
  public HeliographClient connectStrongly(Optional<String> principal) {
    isStrong = true;
    return connect(principal);
  }

  /** Creates a client for sending telemetry, which the caller must close. */
  public IngestClient connectForIngest() {
    return new IngestClient(URI.create(url()), tenant(), read(true));
  }

  /** Creates a client without the token, for forwarding other callers' credentials. */
  public HeliographClient connectWithoutToken() {
    return connect(parse(address), Optional.empty(), read(false));
  }

  /**
   * Returns client factories for this server and for failover servers, with the same options.
   *
   * @param others the failover addresses, in the same format as the server option
   */
  public List<Supplier<HeliographClient>> connectors(String... others) {
    Credentials clientCredentials = read(true);
    return Stream.concat(Stream.of(address), Stream.of(others))
        .map(this::parse)
        .<Supplier<HeliographClient>>map(
            server -> () -> connect(server, Optional.empty(), clientCredentials))
        .toList();
  }

  private HeliographClient connect(
      Address server, Optional<String> principal, Credentials clientCredentials) {
    requireNoParentOptions();
    if (tenant != null && !TENANT.matcher(tenant).matches()) {
      throw rejection("tenant: '" + tenant + "' (expected: printable ASCII without spaces)");
    }
    HeliographClient client =
        environment
            .connector()
            .connect(
                server.url(),
                new HeliographClient.Options(tenant(), isStrong, principal),
                clientCredentials);
    return filter == null
        ? Completeness.watching(client)
        : Completeness.watching(client, filter.interceptor());
  }

  void filterBy(ServiceFilter chosen) {
    if (filter != null) {
      throw rejection("give only one of --namespace and --team");
    }
    filter = chosen;
  }

  /**
   * Rejects options before a subcommand. In {@code tokens --server X create} the option would
   * otherwise be ignored, and the request would go to the wrong server.
   */
  private void requireNoParentOptions() {
    CommandLine parent = command.commandLine().getParent();
    if (parent != null && !parent.getParseResult().matchedOptions().isEmpty()) {
      String option = parent.getParseResult().matchedOptions().getFirst().longestName();
      throw rejection(option + ": must come after the subcommand " + command.name());
    }
  }

  private Credentials read(boolean withToken) {
    try {
      return withToken ? credentials.read() : credentials.readWithoutToken();
    } catch (IOException e) {
      throw rejection(String.valueOf(e.getMessage()));
    }
  }

  public Optional<String> tenant() {
    return Optional.ofNullable(tenant);
  }

  /** Returns the server's {@code HOST:PORT}. */
  public String address() {
    return parse(address).hostAndPort();
  }

  /** Returns the server's address with its scheme. */
  public String url() {
    return parse(address).url();
  }

  /** Returns the source of advice for failed calls. */
  public Advice advice() {
    Address server = parse(address);
    return new Advice(server.hostAndPort(), server.isTls(), credentials.hasToken());
  }

  private Address parse(String given) {
    if (given.contains("@")) {
      throw rejection("server: the URL must not contain credentials; set HELIOGRAPH_TOKEN instead");
    }
    Matcher matcher = ADDRESS.matcher(given);
    if (!matcher.matches() || (matcher.group(1) == null && matcher.group(3) == null)) {
      throw rejection("server: '" + given + "' (expected: HOST:PORT, or a URL with http or https)");
    }
    String scheme = matcher.group(1);
    boolean isTls = scheme == null ? isTlsImplied() : scheme.equalsIgnoreCase("https");
    String port = matcher.group(3) != null ? matcher.group(3) : isTls ? ":443" : ":80";
    return new Address(isTls, matcher.group(2) + port);
  }

  /** Failover servers use TLS if the first server does, so the token is never sent unencrypted. */
  private boolean isTlsImplied() {
    return credentials.isForTls() || address.regionMatches(true, 0, "https:", 0, 6);
  }

  ParameterException rejection(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
