package io.heliograph.server;

import io.heliograph.archive.ArchiveVerifier;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.server.archive.ArchiveSource;
import io.heliograph.server.archive.ObjectStoreSettings;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.DirectoryVerifier;
import io.heliograph.server.storage.ReadAccess;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The program that reads a whole data directory and reports corrupt files. */
@Command(
    name = "heliograph verify",
    description = {
      "Checks a data directory that is not in use, and the configured object store, for corrupt",
      "data. DATA_DIR is optional if an object store is configured.",
      "Modifies nothing. Exit code: 0 intact, 1 corrupt, 2 could not be read."
    },
    mixinStandardHelpOptions = true)
public final class Verify implements Callable<Integer> {

  private static final int EXIT_OK = 0;
  private static final int EXIT_CORRUPT = 1;
  private static final int EXIT_UNREADABLE = 2;

  @Parameters(paramLabel = "DATA_DIR", arity = "0..1", description = "the server's data-dir")
  private @Nullable Path directory;

  @Mixin private final SettingOptions options = new SettingOptions();

  private Verify() {}

  /** Verifies and exits. */
  public static void main(String[] arguments) {
    CommandLine command = new CommandLine(new Verify());
    command.setParameterExceptionHandler((error, args) -> reportUnreadable(error));
    command.setExecutionExceptionHandler((error, line, result) -> reportUnreadable(error));
    System.exit(command.execute(arguments));
  }

  static int reportUnreadable(Exception error) {
    System.err.println("heliograph: " + ConfigException.describe(error));
    return EXIT_UNREADABLE;
  }

  @Override
  public Integer call() throws IOException {
    int corrupt =
        verify(Optional.ofNullable(directory), options.resolve(Map.of()), System.out::println);
    return corrupt == 0 ? EXIT_OK : EXIT_CORRUPT;
  }

  /** Verifies a directory, the configured object store, or both. Returns the number of errors. */
  static int verify(Optional<Path> root, Settings settings, Consumer<String> lines)
      throws IOException {
    try (Closeables open = new Closeables()) {
      Optional<ObjectStore> store = ObjectStoreSettings.open(settings).map(open::add);
      if (root.isEmpty() && store.isEmpty()) {
        throw new ConfigException("nothing to verify (expected: DATA_DIR, or object-store.url)");
      }
      root.ifPresent(ReadAccess::require);
      int corrupt = root.isPresent() ? DirectoryVerifier.verify(root.get(), lines) : 0;
      Map<String, String> stubs = root.isPresent() ? stubs(root.get()) : Map.of();
      if (store.isPresent()) {
        return corrupt + verify(store.get(), stubs, lines);
      }
      if (!stubs.isEmpty()) {
        lines.accept(
            "not read: %d partitions and blocks in an object store; pass the object-store settings to verify them"
                .formatted(stubs.size()));
      }
      return corrupt;
    }
  }

  /** The paths of the stubs, by the key of the object that each refers to. */
  private static Map<String, String> stubs(Path root) throws IOException {
    Map<String, String> stubs = new TreeMap<>();
    for (Map.Entry<String, UnitFormat> store : ArchiveSource.FORMATS.entrySet()) {
      Path directory = root.resolve(store.getKey());
      if (Files.isDirectory(directory)) {
        store
            .getValue()
            .stubs(directory, (stub, object) -> stubs.put(object.key(), stub.toString()));
      }
    }
    return stubs;
  }

  private static int verify(ObjectStore store, Map<String, String> stubs, Consumer<String> lines)
      throws IOException {
    AtomicInteger corrupt = new AtomicInteger();
    ArchiveVerifier.Counts read =
        ArchiveVerifier.verify(
            store,
            stubs,
            line -> {
              corrupt.incrementAndGet();
              lines.accept(line);
            });
    lines.accept(
        "read in %s: %d partitions and blocks, %d snapshots, %d frames of the log; corrupt: %d"
            .formatted(store.url(), read.units(), read.snapshots(), read.frames(), corrupt.get()));
    return corrupt.get();
  }
}
