package io.heliograph.alerting;

import io.heliograph.alerting.rulefile.FilePattern;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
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

/** Finds and reads the configured rule files, and detects changes to them. Immutable. */
final class RuleFiles {

  private static final Logger log = LoggerFactory.getLogger(RuleFiles.class);

  /** Detects a change to a file without reading the file. */
  record Version(FileTime modified, long sizeBytes, boolean isReadable) {

    /** The version of a missing or unreadable file. */
    static final Version MISSING = new Version(FileTime.fromMillis(0), -1, false);

    static Version of(Path file) {
      try {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new Version(
            attributes.lastModifiedTime(), attributes.size(), Files.isReadable(file));
      } catch (IOException e) {
        return MISSING;
      }
    }
  }

  private final RuleConfig config;

  RuleFiles(RuleConfig config) {
    this.config = config;
  }

  /** The versions of the files that are configured by path or currently match a pattern. */
  Map<Path, Version> versions() {
    Map<Path, Version> versions = new TreeMap<>();
    for (String name : config.files()) {
      for (Path file : FilePattern.isPattern(name) ? matchingFiles(name) : List.of(Path.of(name))) {
        versions.put(file, Version.of(file));
      }
    }
    return versions;
  }

  private static List<Path> matchingFiles(String pattern) {
    try {
      return FilePattern.find(pattern);
    } catch (UncheckedIOException e) {
      // Reading this path will fail and report the error.
      return List.of(
          Path.of(
              e.getCause() instanceof AccessDeniedException denied ? denied.getFile() : pattern));
    }
  }

  /**
   * Reads all groups from the given files.
   *
   * @throws RuleFileException if any file is invalid
   */
  List<RuleGroup> read(Iterable<Path> files) {
    List<RuleGroup> groups = new ArrayList<>();
    RuleFile.Options options = new RuleFile.Options(config.interval(), false);
    List<String> problems = new ArrayList<>();
    for (Path file : files) {
      try {
        groups.addAll(
            RuleFile.read(
                file, options, note -> log.warn("rule files: {}", note), config.fileErrors()));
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
