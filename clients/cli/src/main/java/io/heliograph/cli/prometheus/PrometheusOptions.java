package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.transfer.ImportSource;
import io.heliograph.cli.transfer.Retries;
import io.heliograph.cli.transfer.ServerSourceOptions;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.syntax.SyntaxException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of an import from Prometheus. Secrets come from files, never from arguments. */
public final class PrometheusOptions implements ServerSourceOptions {

  private final InstantSource clock;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--match",
      paramLabel = "SELECTOR",
      description = "series to import from Prometheus; may be repeated (default: all)")
  private @Nullable List<String> selectors;

  @Mixin private final RangeOptions range;

  @Option(
      names = "--source-token-file",
      paramLabel = "FILE",
      description = "Prometheus's bearer token")
  private @Nullable Path tokenFile;

  @Option(
      names = "--source-user",
      paramLabel = "NAME",
      description = "user for basic authentication")
  private @Nullable String user;

  @Option(
      names = "--source-password-file",
      paramLabel = "FILE",
      description = "that user's password")
  private @Nullable Path passwordFile;

  @Option(
      names = "--source-ca-file",
      paramLabel = "FILE",
      description = "as --ca-file, for Prometheus")
  private @Nullable Path caFile;

  @Option(
      names = "--source-certificate-file",
      paramLabel = "FILE",
      description = "as --certificate-file, for Prometheus")
  private @Nullable Path certificateFile;

  @Option(
      names = "--source-key-file",
      paramLabel = "FILE",
      description = "as --key-file, for Prometheus")
  private @Nullable Path keyFile;

  @Option(
      names = "--source-tenant",
      paramLabel = "NAME",
      description = "X-Scope-OrgID for the source")
  private @Nullable String tenant;

  @Option(
      names = "--drop-label",
      paramLabel = "NAME",
      description = "external label to remove; may be repeated")
  private @Nullable List<String> droppedLabels;

  public PrometheusOptions(Environment environment) {
    this.clock = environment.clock();
    this.range = new RangeOptions(environment);
  }

  @Override
  public boolean isGiven() {
    return range.isGiven()
        || Stream.of(
                selectors,
                droppedLabels,
                tenant,
                tokenFile,
                user,
                passwordFile,
                caFile,
                certificateFile,
                keyFile)
            .anyMatch(option -> option != null);
  }

  @Override
  public ImportSource open(String url, HeliographClient target, Retries retries, Notices notices) {
    List<String> texts = selectors == null ? List.of(PrometheusHistory.ALL_SERIES) : selectors;
    PrometheusConnection connection = connection(url);
    boolean isAppending = command.commandLine().getParseResult().hasMatchedOption("--append");
    String identity =
        String.join(
            " ",
            connection.url(),
            texts.toString(),
            typed("--since"),
            typed("--until"),
            typed("--source-tenant"),
            isAppending ? "--append" : "",
            droppedLabels == null ? "" : "--drop-label=" + droppedLabels);
    return new PrometheusSource(
        new PrometheusSource.Selection(identity.strip(), period(), Steps.STEP_BYTES, !isAppending),
        new PrometheusHistory(
            connection,
            texts.stream().map(this::matchers).toList(),
            droppedLabels == null ? List.of() : droppedLabels,
            retries),
        new TargetItems(target, retries),
        clock,
        notices::print);
  }

  private String typed(String option) {
    String value = command.commandLine().getParseResult().matchedOptionValue(option, "");
    return value.isEmpty() ? "" : option + "=" + value;
  }

  /** Samples after the start of the import are left to remote write. */
  private Period period() {
    TimeRange given = range.range();
    long start = NANOSECONDS.toMillis(given.getStartUnixNano());
    long end =
        given.getEndUnixNano() == 0 ? Long.MAX_VALUE : NANOSECONDS.toMillis(given.getEndUnixNano());
    Period period = new Period(start, Math.min(end, clock.millis()));
    if (period.lengthMillis() <= 0) {
      throw rejection("--since must be in the past, and before --until");
    }
    return period;
  }

  private List<LabelMatcher> matchers(String selector) {
    try {
      return Parser.parseSelector(selector).matchers();
    } catch (SyntaxException e) {
      throw rejection("match: " + e.getMessage());
    }
  }

  private PrometheusConnection connection(String url) {
    if (tenant != null && !tenant.matches("[!-~]+")) {
      throw rejection("source-tenant: invalid (expected: ASCII characters without spaces)");
    }
    if (url.contains("@")) {
      throw rejection("the URL must not contain credentials; use --source-user instead");
    }
    try {
      URI uri = new URI(url);
      if (uri.getHost() == null || uri.getRawQuery() != null || uri.getRawFragment() != null) {
        throw new URISyntaxException(url, "not a root URL");
      }
      Credentials credentials = credentials();
      Map<String, String> headers = new HashMap<>();
      basicAuthorization()
          .or(credentials::authorization)
          .ifPresent(value -> headers.put("Authorization", value));
      if (tenant != null) {
        headers.put("X-Scope-OrgID", tenant);
      }
      return new PrometheusConnection(
          url.replaceFirst("/+$", ""),
          Map.copyOf(headers),
          credentials.sslContext().getSocketFactory());
    } catch (URISyntaxException e) {
      throw rejection("source: '" + url + "' (expected: a URL such as http://prometheus:9090)");
    } catch (IOException e) {
      throw rejection(String.valueOf(e.getMessage()));
    }
  }

  private Credentials credentials() throws IOException {
    Credentials credentials = Credentials.NONE;
    if (tokenFile != null) {
      credentials = credentials.withTokenFile(tokenFile);
    }
    if (caFile != null) {
      credentials = credentials.withAuthorities(caFile);
    }
    if (certificateFile != null) {
      return credentials.withCertificate(
          certificateFile, keyFile == null ? certificateFile : keyFile);
    }
    if (keyFile != null) {
      throw rejection("--source-key-file requires --source-certificate-file");
    }
    return credentials;
  }

  private Optional<String> basicAuthorization() {
    if (user == null && passwordFile == null) {
      return Optional.empty();
    }
    if (user == null || passwordFile == null || tokenFile != null) {
      throw rejection(
          "give either --source-token-file, or --source-user and --source-password-file");
    }
    try {
      String password = Files.readString(passwordFile).replaceFirst("\\R\\z", "");
      return Optional.of(
          "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    } catch (IOException e) {
      throw rejection(passwordFile + ": cannot be read");
    }
  }

  private ParameterException rejection(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
