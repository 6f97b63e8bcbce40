package io.heliograph.cli.apply;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.ServerOptions;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code heliograph documents export DIR}. */
@Command(
    name = "export",
    description =
        "Writes dashboards, rules, receivers, SLOs, teams and retention rules as files for apply. Overwrites no file.")
public final class ExportDocumentsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ServerOptions server;

  @Parameters(paramLabel = "DIR", description = "directory to write to")
  private Path directory = Path.of("");

  public ExportDocumentsCommand(Environment environment) {
    this.server = new ServerOptions(environment);
  }

  @Override
  public Integer call() {
    Notices notices = new Notices(spec.commandLine().getErr());
    Map<Path, String> files = new TreeMap<>();
    try (HeliographClient client = server.connectStrongly()) {
      ServerDocuments documents = new ServerDocuments(client);
      if (!documents.warnings().isEmpty()) {
        notices.print("the list of documents is incomplete: " + documents.warnings().getFirst());
        return ExitStatus.FAILED;
      }
      for (DocumentKind kind : DocumentKind.values()) {
        for (DocumentInfo info : documents.ofKind(kind.toString())) {
          add(new DocumentId(kind, info.getKey().getName()), documents.read(info), files, notices);
        }
      }
    }
    Optional<Path> existing = files.keySet().stream().filter(Files::exists).findFirst();
    if (existing.isPresent()) {
      notices.print(existing.get() + " exists, so nothing was written; use a new directory");
      return ExitStatus.FAILED;
    }
    try {
      for (Map.Entry<Path, String> file : files.entrySet()) {
        Files.createDirectories(file.getKey().resolveSibling(""));
        Files.writeString(file.getKey(), file.getValue(), StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      notices.print("writing to " + directory + " failed: " + e);
      return ExitStatus.FAILED;
    }
    notices.print("wrote " + files.size() + " files to " + directory);
    return ExitStatus.found(!files.isEmpty());
  }

  private void add(DocumentId id, JsonNode json, Map<Path, String> files, Notices notices) {
    if (id.kind() == DocumentKind.RULE_FILE) {
      files.put(directory.resolve(id + ".yaml"), id.kind().comparable(json));
      return;
    }
    Path file = directory.resolve(id + ".json");
    String text = JsonText.pretty(json);
    if (id.kind() == DocumentKind.RECEIVER && ReceiverText.isMasked(text)) {
      notices.print(id + " is skipped: reading its address needs the administrator's role");
      return;
    }
    if (id.kind() == DocumentKind.RECEIVER && !ReceiverText.masked(text).equals(text)) {
      notices.print(file + ": check its URL for credentials, and replace them with ${secret:NAME}");
    }
    files.put(file, text);
  }
}
