package io.heliograph.cli.option;

import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which server to ask, and how. */
public final class ServerOptions {

  private static final Pattern ADDRESS =
      Pattern.compile("(?:http://)?((?:\\[[0-9A-Fa-f:.]+]|[^:/\\s]+):\\d{1,5})/?");

  private static final Pattern TENANT = Pattern.compile("[!-~]+");

  private final Environment environment;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description =
          "query port of the server, or its URL (default: $HELIOGRAPH_URL, else 127.0.0.1:4319)",
      defaultValue = "${env:HELIOGRAPH_URL:-127.0.0.1:4319}")
  private String address = "127.0.0.1:4319";

  @Option(names = "--tenant", paramLabel = "NAME", description = "whose data to read")
  private @Nullable String tenant;

  @Option(
      names = "--strong",
      description = "wait until everything acknowledged before is searchable")
  private boolean isStrong;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  @SuppressWarnings("unused") // read by picocli
  private boolean isHelpWanted;

  public ServerOptions(Environment environment) {
    this.environment = environment;
  }

  /** The caller closes it. */
  public HeliographClient connect() {
    return connect(Optional.empty());
  }

  /**
   * The same to change something.
   *
   * @param principal who does
   */
  public HeliographClient connect(Optional<String> principal) {
    return connect(address(), principal);
  }

  /**
   * What connects to the server, and to each of some others in the same way.
   *
   * @param others as the option has its value
   */
  public List<Supplier<HeliographClient>> connectors(String... others) {
    return Stream.concat(Stream.of(address), Stream.of(others))
        .map(this::hostAndPort)
        .<Supplier<HeliographClient>>map(server -> () -> connect(server, Optional.empty()))
        .toList();
  }

  private HeliographClient connect(String server, Optional<String> principal) {
    if (tenant != null && !TENANT.matcher(tenant).matches()) {
      throw refusal("tenant: '" + tenant + "' (expected: printable ASCII without blanks)");
    }
    return environment
        .connector()
        .connect(server, new HeliographClient.Options(tenant(), isStrong, principal));
  }

  public Optional<String> tenant() {
    return Optional.ofNullable(tenant);
  }

  /** {@code HOST:PORT} of the server. */
  public String address() {
    return hostAndPort(address);
  }

  private String hostAndPort(String given) {
    Matcher matcher = ADDRESS.matcher(given);
    if (!matcher.matches()) {
      throw refusal("server: '" + given + "' (expected: HOST:PORT or http://HOST:PORT)");
    }
    return matcher.group(1);
  }

  private ParameterException refusal(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
