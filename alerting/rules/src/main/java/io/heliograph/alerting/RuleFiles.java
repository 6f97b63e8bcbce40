package io.heliograph.alerting;

import io.heliograph.alerting.rulefile.FilePattern;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rule files that the configuration names, and whether they have changed. Immutable. */
final class RuleFiles {

  private static final Logger log = LoggerFactory.getLogger(RuleFiles.class);

  /** Shows that a file has changed, without reading it. */
  record Version(FileTime modified, long sizeBytes) {

    /** Of a file that isn't there, or can't be read. */
    static final Version MISSING = new Version(FileTime.fromMillis(0), -1);

    static Version of(Path file) {
      try {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new Version(attributes.lastModifiedTime(), attributes.size());
      } catch (IOException e) {
        return MISSING;
      }
    }
  }

  private final RuleConfig config;

  RuleFiles(RuleConfig config) {
    this.config = config;
  }

  /** The files that patterns match now, and the files named by their paths. */
  Map<Path, Version> versions() {
    Map<Path, Version> versions = new TreeMap<>();
    for (String name : config.files()) {
      for (Path file : FilePattern.isPattern(name) ? found(name) : List.of(Path.of(name))) {
        versions.put(file, Version.of(file));
      }
    }
    return versions;
  }

  private static List<Path> found(String pattern) {
    try {
      return FilePattern.find(pattern);
    } catch (UncheckedIOException e) {
      // Reading it will fail, and say so.
      return List.of(Path.of(pattern));
    }
  }

  /**
   * Reads all groups of some files.
   *
   * @throws RuleFileException if something is wrong with any of them
   */
  List<RuleGroup> read(Iterable<Path> files) {
    List<RuleGroup> groups = new ArrayList<>();
    RuleFile.Options options = new RuleFile.Options(config.interval(), false);
    List<String> problems = new ArrayList<>();
    for (Path file : files) {
      try {
        groups.addAll(RuleFile.read(file, options, note -> log.info("rule files: {}", note)));
      } catch (RuleFileException e) {
        problems.addAll(e.problems());
      }
    }
    if (!problems.isEmpty()) {
      throw new RuleFileException(problems);
    }
    return groups;
  }
}
