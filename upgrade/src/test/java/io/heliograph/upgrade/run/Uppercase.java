package io.heliograph.upgrade.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A conversion with each kind of step. Text in lower case is old, and a digit is corruption. */
final class Uppercase implements Conversion {

  static final Map<String, String> OLD =
      Map.of(
          "store/file", "old",
          "store/unit/a", "first",
          "store/unit/sub/b", "second",
          "derived/cache", "stale");

  static final Map<String, String> NEW =
      Map.of(
          "store/file", "OLD",
          "store/unit/a", "FIRST",
          "store/unit/sub/b", "SECOND",
          "store/added", "NEW");

  static FaultFileSystem diskWith(Map<String, String> files) throws IOException {
    FaultFileSystem disk = FaultFileSystem.create();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Trees.write(root(disk).resolve(file.getKey()), file.getValue().getBytes(UTF_8));
    }
    return disk;
  }

  static Path root(FaultFileSystem disk) {
    return disk.path("/data");
  }

  static Upgrade upgrade(FaultFileSystem disk) {
    return new Upgrade(root(disk), List.of(new Uppercase()), _ -> {}, () -> 0);
  }

  static Map<String, String> files(FaultFileSystem disk) throws IOException {
    return Trees.read(root(disk), file -> new String(Files.readAllBytes(file), UTF_8));
  }

  @Override
  public List<Step> find(Path root) throws IOException {
    List<Step> steps = new ArrayList<>();
    Path file = root.resolve("store/file");
    if (isOld(file)) {
      steps.add(new Step(file, Files.size(file), to -> convert(file, to)));
    }
    Path unit = root.resolve("store/unit");
    if (isOld(unit.resolve("a"))) {
      steps.add(
          new Step(
              unit,
              11,
              to -> {
                Files.createDirectories(to.resolve("sub"));
                convert(unit.resolve("a"), to.resolve("a"));
                convert(unit.resolve("sub/b"), to.resolve("sub/b"));
              }));
    }
    if (Files.exists(root.resolve("derived"))) {
      steps.add(Step.deleting(root.resolve("derived")));
    }
    if (Files.notExists(root.resolve("store/added"))) {
      steps.add(new Step(root.resolve("store/added"), 3, to -> Files.writeString(to, "NEW")));
    }
    return steps;
  }

  private static boolean isOld(Path file) throws IOException {
    return Files.exists(file) && Files.readString(file).matches("[a-z].*");
  }

  private static void convert(Path file, Path target) throws IOException {
    String text = Files.readString(file);
    if (text.matches(".*\\d.*")) {
      throw new CorruptFileException(file, 0, "a digit");
    }
    Files.writeString(target, text.toUpperCase(Locale.ROOT));
  }
}
