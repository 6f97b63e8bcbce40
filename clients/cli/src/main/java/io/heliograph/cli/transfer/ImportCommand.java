package io.heliograph.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.transfer.ImportSource.Count;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.IngestClient;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph import SOURCE}. */
@Command(
    name = "import",
    description =
        "Imports an OTLP export or the history of a Prometheus, and compares the counts. Run it again to resume. Fails if the counts differ, or if it skipped or repaired invalid items.")
public final class ImportCommand extends TransferCommand {

  private static final int LISTED_MAX = 100;

  private long invalidItems;

  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(
      paramLabel = "SOURCE",
      description = "an export, files of the Collector's file exporter, or the URL of a Prometheus")
  private String location = "";

  @Option(names = "--append", description = "import even if the target has data in its time range")
  private boolean isAppending;

  @Option(
      names = "--skip-existing",
      description = "import only the items that the target lacks, to fill a gap")
  private boolean isSkipping;

  @Option(names = "--rate", paramLabel = "N", description = "maximum items per second")
  private double itemsPerSecond = Double.POSITIVE_INFINITY;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "where to save the progress (default: import-*.json in the export's directory, else here)")
  private @Nullable Path stateFile;

  @Mixin private final ServerSourceOptions serverSource;

  public ImportCommand(Environment environment, ServerSourceOptions serverSource) {
    super(environment);
    this.serverSource = serverSource;
  }

  private List<ImportSource> sources(HeliographClient client) throws IOException {
    if (isSkipping && (isAppending || !Files.exists(Path.of(location)))) {
      throw new ParameterException(
          command.commandLine(),
          "--skip-existing needs an export as the source, and excludes --append");
    }
    if (location.matches("(?i)https?://.*")) {
      return List.of(serverSource.open(location, client, retries, output.notices()));
    }
    if (serverSource.isGiven()) {
      throw new ParameterException(
          command.commandLine(),
          "--match, --since, --until and --source-* need the URL of a Prometheus as the source");
    }
    ExportSource.Overlap overlap =
        isAppending ? ExportSource.Overlap.APPEND : ExportSource.Overlap.REJECT;
    return ExportSource.open(
        Path.of(location),
        client,
        isSkipping ? ExportSource.Overlap.SKIP : overlap,
        output.notices(),
        this::noteInvalid);
  }

  private void noteInvalid(String placeAndProblem) {
    if (++invalidItems <= LISTED_MAX) {
      output.notices().print(placeAndProblem);
    }
  }

  @Override
  int transfer(HeliographClient client) throws IOException, InterruptedException {
    if (!(itemsPerSecond > 0)) {
      throw new ParameterException(
          command.commandLine(), "rate: " + itemsPerSecond + " (expected: more than 0)");
    }
    List<ImportSource> sources = sources(client);
    int status = ExitStatus.FOUND;
    for (int i = 0; i < sources.size(); i++) {
      status = Math.max(status, transfer(sources.get(i), i == 0 ? "" : "." + i, client));
    }
    if (invalidItems > 0) {
      output.notices().print("skipped or repaired " + Formats.count(invalidItems, "invalid item"));
    }
    return invalidItems > 0 ? ExitStatus.FAILED : status;
  }

  private int transfer(ImportSource source, String stateSuffix, HeliographClient client)
      throws IOException, InterruptedException {
    String target = server.address() + (tenant().isEmpty() ? "" : ", tenant " + tenant());
    try (source;
        IngestClient writes = server.connectForIngest();
        StateFile<Importer.State> file = openState(source.identity() + target, stateSuffix)) {
      Importer.Target connections = new Importer.Target(target, client, writes);
      Importer.State state =
          new Importer(source, connections, retries, output.notices(), itemsPerSecond).run(file);
      return report(retries.run(source::compare), state, source.noun(), file.path());
    }
  }

  /** Each source and target has its own default file. */
  private StateFile<Importer.State> openState(String transfer, String suffix) throws IOException {
    String name =
        "import-" + Hashing.sha256().hashString(transfer, UTF_8).toString().substring(0, 12);
    Path directory = Path.of(Files.isDirectory(Path.of(location)) ? location : "");
    Path file = stateFile != null ? Path.of(stateFile + suffix) : directory.resolve(name + ".json");
    try {
      return StateFile.open(file, Importer.State.class);
    } catch (FileSystemException e) {
      throw new TransferException("cannot write " + file + "; choose another file with --state", e);
    }
  }

  private int report(List<Count> counts, Importer.State state, String noun, Path file) {
    print(counts);
    List<Count> different =
        counts.stream().filter(count -> count.source() != count.target()).toList();
    if (state.rejectedItems() > 0) {
      output.notices().print("the target rejected " + Formats.count(state.rejectedItems(), noun));
    }
    state.losses().forEach(loss -> output.notices().print("not stored: " + loss));
    if (different.stream().anyMatch(count -> count.target() < count.source())) {
      output
          .notices()
          .print(
              "the target has fewer items than the source; check its retention, its size and"
                  + " cardinality limits, and deletions");
    }
    if (different.stream().anyMatch(count -> count.target() > count.source())) {
      output
          .notices()
          .print(
              "the target has more items than the source; another client has written to the same"
                  + " time range, or a request was stored twice");
    }
    if (different.isEmpty() && state.losses().isEmpty()) {
      output.notices().print("import complete; the counts are equal");
      return ExitStatus.FOUND;
    }
    output.notices().print("import failed; to send everything again, remove " + file);
    return ExitStatus.FAILED;
  }

  private void print(List<Count> counts) {
    if (output.isJson()) {
      counts.forEach(count -> output.line(StateFile.JSON.writeValueAsString(count)));
    } else {
      Table table = new Table("~COUNT", ">SOURCE", ">TARGET", ">DIFFERENCE");
      for (Count count : counts) {
        table.row(
            Formats.printable(count.subject()),
            Long.toString(count.source()),
            Long.toString(count.target()),
            Long.toString(count.target() - count.source()));
      }
      output.page().table(table);
    }
    output.flush();
  }
}
