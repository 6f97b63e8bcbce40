package io.heliograph.server;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import io.heliograph.cli.CliCommands;
import io.heliograph.demo.Demo;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Checks that the names which the manual shows keep working. With {@code
 * -Dheliograph.test.addNames=true}, it first adds today's names to the list.
 */
@Tag("smoke")
@Timeout(180)
class DocumentedNamesIT {

  private static final Path LIST = Repository.resolve("testing/documented-names.txt");
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][a-z-]*");

  @TempDir Path directory;

  @Test
  void every_documented_name_still_exists() throws Exception {
    Set<String> present = presentNames();
    if (Boolean.getBoolean("heliograph.test.addNames")) {
      writeList(Sets.union(listedNames(), documented(present)));
    }
    Set<String> listed = listedNames();

    assertThat(listed).as("names in %s", LIST).isNotEmpty();
    assertThat(Sets.difference(listed, present)).as("names that no longer exist").isEmpty();
  }

  private Set<String> presentNames() throws Exception {
    Set<String> names = new HashSet<>(ApiNames.all());
    for (String key : ConfigKey.allNames()) {
      names.add("setting " + key + " " + ConfigKey.variableOf(key));
    }
    names.addAll(CommandNames.of(CliCommands.all()));
    for (Class<?> program :
        List.of(Heliograph.class, Verify.class, Repair.class, Restore.class, Demo.class)) {
      names.addAll(CommandNames.of(new CommandLine(program)));
    }
    try (HeliographServer server = RunningServer.start(directory)) {
      names.addAll(ServedNames.of(server));
    }
    return names;
  }

  /** The manual has a reference of all settings and APIs, but it shows only some options. */
  private static Set<String> documented(Set<String> names) throws IOException {
    StringBuilder manual = new StringBuilder(Files.readString(Repository.resolve("README.md")));
    try (DirectoryStream<Path> pages =
        Files.newDirectoryStream(Repository.resolve("docs"), "*.md")) {
      for (Path page : pages) {
        manual.append(Files.readString(page));
      }
    }
    Set<String> shown = options(manual);
    return names.stream().filter(name -> shown.containsAll(options(name))).collect(toSet());
  }

  private static Set<String> options(CharSequence text) {
    return OPTION.matcher(text).results().map(MatchResult::group).collect(toSet());
  }

  private static Set<String> listedNames() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String line : Files.readAllLines(LIST)) {
      if (hasNames(line)) {
        int end = line.indexOf(": ");
        for (String word : Splitter.on(' ').split(line.substring(end + 2))) {
          names.add(line.substring(0, end) + " " + word);
        }
      }
    }
    return names;
  }

  /** Writes a line for all names that differ only in their last word. */
  private static void writeList(Set<String> names) throws IOException {
    Map<String, String> words = new TreeMap<>();
    for (String name : new TreeSet<>(names)) {
      int end = name.lastIndexOf(' ');
      words.merge(name.substring(0, end), name.substring(end), String::concat);
    }
    List<String> lines = new ArrayList<>(Files.readAllLines(LIST));
    lines.removeIf(DocumentedNamesIT::hasNames);
    words.forEach((start, ends) -> lines.add(start + ":" + ends));
    Files.write(LIST, lines);
  }

  private static boolean hasNames(String line) {
    return !line.startsWith("#") && !line.startsWith("launcher ");
  }
}
