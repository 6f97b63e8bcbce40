package io.heliograph.cli.log;

import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.OutputOptions;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.LogQueryInput;
import io.heliograph.cli.text.Link;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph logs QUERY}. */
@Command(name = "logs", description = "Finds log records, newest first, or follows them.")
public final class LogsCommand extends ServerCommand {

  private static final int DEFAULT_LIMIT = 100;

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..*",
      paramLabel = "QUERY",
      description =
          "words, \"phrases\" (the shell must keep the quotes), field:value, "
              + "severity:>=warn, trace:ID, -not, OR (docs/log-search.md); or LogQL, "
              + "recognized by its {selector}")
  private List<String> query = new ArrayList<>();

  @Option(
      names = {"-f", "--follow"},
      description = "print records as they arrive, until Ctrl-C or the limit")
  private boolean isFollowing;

  @Option(
      names = "--failover",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "other servers of the cluster that --follow can fail over to")
  private String[] failover = {};

  @Option(names = "--oldest", description = "oldest first")
  private boolean isOldestFirst;

  @Option(names = "--ids", description = "end each line with the record's ID, for 'correlate'")
  private boolean hasIds;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum records (default: 100; --follow: no limit)")
  private @Nullable Integer limit;

  @Option(names = "--cursor", hidden = true, description = "start at this page of the result")
  private String cursor = "";

  public LogsCommand(Environment environment) {
    super(environment, OutputOptions.ofTelemetry(environment));
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!isFollowing && failover.length > 0) {
      throw rejection("--failover requires --follow");
    }
    if (isFollowing && (range.isGiven() || isOldestFirst)) {
      throw rejection(
          "--follow starts now and cannot be combined with --since, --until or --oldest");
    }
    String text = String.join(" ", query);
    LogPrinter printer =
        new LogPrinter(
            output, limit != null ? limit : isFollowing ? Long.MAX_VALUE : DEFAULT_LIMIT, hasIds);
    if (isFollowing) {
      follow(text, printer);
    } else {
      find(text, printer);
    }
    return ExitStatus.found(printer.isFound());
  }

  private void follow(String text, LogPrinter printer) throws InterruptedException {
    LiveTail following = new LiveTail(server.connectors(failover), printer);
    if (LogQueryInput.isLogql(text)) {
      following.lines(text);
    } else {
      following.records(text);
    }
  }

  private void find(String text, LogPrinter printer) {
    try (HeliographClient client = server.connect()) {
      if (LogQueryInput.isLogql(text)) {
        new LogqlRunner(client, range, printer).find(text, isOldestFirst);
      } else {
        new SearchRunner(client, range, printer).find(text, isOldestFirst, cursor);
        output.link(Link.to("logs").during(range.range()).with("q", text));
      }
    }
  }
}
