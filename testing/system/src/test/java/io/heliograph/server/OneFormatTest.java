package io.heliograph.server;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Outside {@code upgrade}, no shipped code names a release or branches on a format's version.
 *
 * <p>Documents and services have versions too, so the test cannot forbid the word. It searches for
 * the usual ways of supporting a second format. A reader may still compare a version with the
 * current one, in order to reject it.
 */
@Tag("lint")
class OneFormatTest {

  private static final Set<String> NOT_SEARCHED =
      Set.of("upgrade", "testing", "bench", "evaluation", "docs", "packaging");

  private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", "test");

  private static final String VERSION = "\\b(?:\\w*Version|version)(?:\\(\\))?";
  private static final String CONSTANT = "(?:\\w+\\.)*\\w*VERSION(?:_\\w+)?\\b";

  /** A document's version is compared with 0 and 1, which mean absent and new. */
  private static final String NUMBER = "(?:[2-9]|[1-9]\\d)\\b";

  private static final Pattern BRANCH =
      Pattern.compile(
          String.join(
              "|",
              VERSION + "\\s*(?:[<>]=?|==)\\s*" + NUMBER,
              VERSION + "\\s*(?:[<>]=?)\\s*" + CONSTANT,
              VERSION + "\\s*==\\s*" + CONSTANT + "\\s*(?:\\?|\\|\\||\\) \\{)",
              "switch \\(" + VERSION + "\\)",
              "\\b(?:OLD|OLDEST|FORMER|PREVIOUS)_\\w*VERSION\\b",
              "\\bVERSION_WITH",
              "(?s)new CheckedFile\\((\"\\w+\").*new CheckedFile\\(\\1"));

  /** The text of the shipped sources, by their paths in the repository. */
  private static final Map<String, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    Path root = Repository.resolve("");
    for (Path folder : FileLinks.children(root)) {
      if (!NOT_SEARCHED.contains(name(folder))) {
        read(root, folder);
      }
    }
    assertThat(SOURCES.keySet())
        .contains(
            "server/app/src/main/java/io/heliograph/server/HeliographServer.java",
            "proto/heliograph/v1/trace.proto",
            "ui/src/api/hosts.ts");
  }

  private static void read(Path root, Path path) throws IOException {
    String name = name(path);
    if (name.startsWith(".") || NOT_SOURCES.contains(name)) {
      return;
    }
    if (Files.isDirectory(path)) {
      for (Path child : FileLinks.children(path)) {
        read(root, child);
      }
    } else if (name.matches("[^.]+\\.(java|proto|tsx?)")) {
      SOURCES.put(root.relativize(path).toString(), Files.readString(path));
    }
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  /** The name of each source that has a match, with its first one. */
  private static List<String> matches(Pattern pattern) {
    List<String> found = new ArrayList<>();
    SOURCES.forEach((path, text) ->
        pattern
            .matcher(text)
            .results()
            .findFirst()
            .ifPresent(match -> found.add(name(Path.of(path)) + ": " + match.group())));
    return found;
  }

  @Test
  void no_source_names_a_release() throws IOException {
    String releases =
        FileLinks.children(ReleasedDataIT.RELEASES).stream()
            .filter(Files::isDirectory)
            .map(data -> Pattern.quote(name(data).replaceFirst("-.*", "")))
            .distinct()
            .collect(joining("|"));
    assertThat(releases).contains("48d3dc6");
    assertThat(matches(Pattern.compile(releases + "|[Rr]elease[\\s*/]+20\\d\\d-\\d\\d"))).isEmpty();
  }

  @Test
  void no_source_branches_on_a_version() {
    assertThat(matches(BRANCH)).isEmpty();
  }

  /**
   * Pages and their manifests have only gained features, so one reader reads all their versions.
   * The cluster version rises while a server runs.
   */
  @Test
  void few_readers_accept_an_earlier_version() {
    assertThat(matches(Pattern.compile("\\.checkNotNewer")))
        .containsExactlyInAnyOrder(
            "ManifestJson.java: .checkNotNewer",
            "PageFileLayout.java: .checkNotNewer",
            "StoredVersion.java: .checkNotNewer");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return version >= 4;",
        "if (frame.formatVersion() == 2) {",
        "if (version < Layout.VERSION) {",
        "if (version == VERSION) {",
        "version == VERSION ? decode(in) : EMPTY",
        "switch (version) {",
        "int OLDEST_VERSION = 3;",
        "int VERSION_WITHOUT_LANES = 1;",
        "a = new CheckedFile(\"HGIV\", 2);\nb = new CheckedFile(\"HGIV\", 1);"
      })
  void branch_is_recognized(String code) {
    assertThat(code).containsPattern(BRANCH);
  }
}
