package io.heliograph.cli.apply;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.alerting.rulefile.FileObjects;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.api.v1.ImportSlosRequest;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.ImportedSlo;
import io.heliograph.api.v1.SloFile;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.text.Json;
import io.heliograph.client.HeliographClient;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.TextFiles;
import io.heliograph.syntax.file.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the definitions in a directory tree. A JSON or YAML file that is not understood is an
 * error: skipping it could delete its document.
 */
final class DefinitionFiles {

  private final Path root;
  private final List<String> problems;
  private final Notices notices;
  private final List<Definition> definitions = new ArrayList<>();
  private final Map<DocumentId, Path> withoutRules = new TreeMap<>();
  private final Map<String, Integer> skippedKinds = new TreeMap<>();
  private final ImportSlosRequest.Builder openSlo =
      ImportSlosRequest.newBuilder().setValidateOnly(true);

  private DefinitionFiles(Path root, List<String> problems, Notices notices) {
    this.root = root;
    this.problems = problems;
    this.notices = notices;
  }

  /**
   * @param client converts OpenSLO files
   * @param problems receives the errors of all files
   */
  static DefinitionFiles read(
      Path root, HeliographClient client, List<String> problems, Notices notices) {
    DefinitionFiles files = new DefinitionFiles(root, problems, notices);
    files.addDirectory(root);
    if (files.openSlo.getFilesCount() > 0) {
      files.addOpenSlo(client);
    }
    if (!files.skippedKinds.isEmpty()) {
      notices.print(
          "skipped objects for other programs: "
              + files.skippedKinds.entrySet().stream()
                  .map(kind -> kind.getValue() + " " + kind.getKey())
                  .collect(Collectors.joining(", ")));
    }
    if (files.definitions.isEmpty() && problems.isEmpty()) {
      problems.add(
          root
              + ": no definitions (expected: rules, dashboards, receivers or SLOs in .json, .yaml, .yml or .rules files)");
    }
    return files;
  }

  /** The definitions under their short names, which may be invalid or equal. */
  List<Definition> definitions() {
    return definitions;
  }

  /** The YAML files without any rule, by the names that their rule files could have. */
  Map<DocumentId, Path> withoutRules() {
    return withoutRules;
  }

  private void addDirectory(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        if (name(entry).startsWith(".") || name(entry).startsWith("_")) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          addDirectory(entry);
        } else {
          addFile(entry);
        }
      }
    } catch (IOException e) {
      problems.add(unreadable(directory, e, "directory"));
    }
  }

  private void addFile(Path file) {
    try {
      switch (name(file).replaceFirst("(?s).*\\.", ".").toLowerCase(Locale.ROOT)) {
        case ".json" -> addJson(file, TextFiles.decode(Files.readAllBytes(file)));
        case ".yaml", ".yml", ".rules" -> addYaml(file, YamlText.decode(Files.readAllBytes(file)));
        case ".md" -> {}
        default -> notices.print(file + ": skipped, because it is not a JSON or YAML file");
      }
    } catch (IOException e) {
      problems.add(unreadable(file, e, "file"));
    } catch (FileSyntaxException e) {
      problems.add(file + ": " + e.getMessage());
    } catch (RuleFileException e) {
      problems.addAll(e.problems());
    }
  }

  private void addJson(Path file, String text) {
    JsonNode json = JsonText.parse(text);
    boolean isOtherObject =
        json.has("apiVersion") && !json.path("kind").asString("Dashboard").startsWith("Dashboard");
    boolean isGrafana = !isOtherObject && Dashboards.isGrafana(json);
    if (!isGrafana
        && ((json.has("groups") && !json.path("groups").isObject())
            || json.has("kind")
            || json.has("apiVersion")
            || json.path(0).has("kind"))) {
      addYaml(file, text);
      return;
    }
    DocumentKind kind = isGrafana ? DocumentKind.DASHBOARD : kindOf(file, json);
    if (kind != DocumentKind.DASHBOARD) {
      // Protobuf would read a threshold that a template left null as 0.
      JsonText.rejectNulls(text);
    }
    try {
      JsonNode content = kind.normalize(json);
      if (kind == DocumentKind.DASHBOARD) {
        Dashboards.check(content);
      }
      definitions.add(
          new Definition(
              id(kind, name(file)),
              content,
              file.toString(),
              DocumentNames.path(root, file),
              text));
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      throw new FileSyntaxException(JsonText.locate(text, message), message);
    }
  }

  /** An exported document may lack the member that identifies its kind, but has its directory. */
  private static DocumentKind kindOf(Path file, JsonNode json) {
    String directory = name(file.toAbsolutePath().normalize().resolveSibling(""));
    return DocumentKind.of(json)
        .or(() -> DocumentKind.named(directory))
        .filter(kind -> kind != DocumentKind.RULE_FILE && json.isObject())
        .orElseThrow(() ->
            new FileSyntaxException(
                JsonText.START,
                "unknown content (expected: a dashboard, rule, receiver, SLO or retention rule;"
                    + " to skip a file, start its name with _)"));
  }

  private void addYaml(Path file, String text) {
    FileObjects objects = new FileObjects(text);
    objects.requireIdentified();
    objects.skippedKinds().forEach(kind -> skippedKinds.merge(kind, 1, Integer::sum));
    objects
        .unsupportedKinds()
        .forEach(kind ->
            notices.print(
                file + ": the kind " + kind + " is not supported, so its alerts are not applied"));
    objects
        .openSloText()
        .ifPresent(slos ->
            openSlo.addFiles(
                SloFile.newBuilder()
                    .setName(file.toString())
                    .setContent(ByteString.copyFromUtf8(slos))));
    List<RuleGroup> groups =
        objects.hasRules()
            ? RuleFile.parse(file.toString(), objects, RuleNames.OPTIONS, notices::print)
            : List.of();
    // Rule files in different directories often have the same name.
    String path = root.relativize(file).toString().replaceFirst("^rule-file/", "");
    JsonNode json = RuleFileText.toJson(text);
    Definition rules =
        new Definition(
            id(DocumentKind.RULE_FILE, path),
            json,
            file.toString(),
            DocumentNames.path(root, file),
            "");
    if (objects.hasRules()) {
      definitions.add(rules);
    }
    if (groups.stream().allMatch(group -> group.rules().isEmpty())) {
      withoutRules.put(rules.id(), file);
      withoutRules.put(rules.qualified().id(), file);
    }
  }

  /** The files are converted together, because they may refer to each other's objects. */
  private void addOpenSlo(HeliographClient client) {
    try {
      ImportSlosResponse response = client.sloService().importSlos(openSlo.build());
      response.getNoticesList().forEach(notices::print);
      problems.addAll(response.getErrorsList());
      for (ImportedSlo slo : response.getSlosList()) {
        DocumentId id = new DocumentId(DocumentKind.SLO, slo.getName());
        definitions.add(
            new Definition(id, JsonText.parse(Json.of(slo.getSlo())), "OpenSLO files", "", ""));
      }
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
        throw e;
      }
      problems.add(String.valueOf(e.getStatus().getDescription()).replaceFirst("^files: ", ""));
    }
  }

  private static DocumentId id(DocumentKind kind, String fileName) {
    return new DocumentId(kind, DocumentId.validName(fileName.replaceFirst("\\.\\w+$", "")));
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static String unreadable(Path path, IOException e, String type) {
    return "%s: %s (expected: a readable %s)".formatted(path, e.getClass().getSimpleName(), type);
  }
}
