package io.heliograph.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A store whose units are files with a row in each line. The last line is the server's name, so
 * that no two servers make the same bytes. A stub is a file of one line.
 */
final class TextUnits implements SealedStore {

  static final String STORE = "rows";
  static final String TENANT = "Desk!";

  private static final String STUB = "stub ";

  static final UnitFormat FORMAT =
      new UnitFormat() {
        @Override
        public void writeStub(Path path, RemoteObject object, InputStream summary)
            throws IOException {
          replace(
              path,
              STUB
                  + object.key()
                  + " "
                  + object.sizeBytes()
                  + " "
                  + new String(summary.readAllBytes(), UTF_8));
        }

        @Override
        public void stubs(Path storeDirectory, StubVisitor visitor) {
          throw new UnsupportedOperationException();
        }
      };

  /** The names of the units that fail their checksums. */
  final Set<String> corrupt = new HashSet<>();

  boolean areFinal = true;

  /** Whether evictions are declined. */
  boolean isBusy;

  int openPacks;

  private final Path directory;
  private final String server;
  private final ObjectStore store;

  /**
   * @param store the object store from which evicted rows are read
   */
  TextUnits(Path root, String server, ObjectStore store) throws IOException {
    this.directory = Files.createDirectories(root.resolve(STORE));
    this.server = server;
    this.store = store;
  }

  /** Makes or replaces the unit of the ten frames from {@code 10 * number} on. */
  void write(int number, List<String> rows) throws IOException {
    replace(file(number), String.join("\n", rows) + "\n" + server);
  }

  private static void replace(Path file, String text) throws IOException {
    Path temporary = Files.writeString(file.resolveSibling(file.getFileName() + ".tmp"), text);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private Path file(int number) {
    return directory.resolve(Integer.toString(number));
  }

  void drop(int number) throws IOException {
    Files.delete(file(number));
  }

  /** Rewrites the unit without a row, if it contains the row. */
  void delete(int number, String row) throws IOException {
    List<String> rows = new ArrayList<>(rows(number));
    if (rows.remove(row)) {
      write(number, rows);
    }
  }

  /**
   * @throws NoSuchFileException if its object is gone
   */
  List<String> rows(int number) throws IOException {
    Optional<RemoteObject> remote = unit(file(number)).remote();
    String text =
        remote.isEmpty()
            ? Files.readString(file(number))
            : new String(
                store.read(remote.get().key(), 0, remote.get().sizeBytes()).readAllBytes(), UTF_8);
    List<String> lines = text.lines().toList();
    return lines.subList(0, lines.size() - 1);
  }

  /** The rows of all units, by their numbers. */
  Map<Integer, List<String>> rows() throws IOException {
    Map<Integer, List<String>> rows = new TreeMap<>();
    for (SealedUnit unit : sealed()) {
      rows.put(Integer.valueOf(unit.name()), rows(Integer.parseInt(unit.name())));
    }
    return rows;
  }

  @Override
  public List<SealedUnit> sealed() {
    try {
      List<SealedUnit> units = new ArrayList<>();
      for (Path file : FileLinks.children(directory)) {
        units.add(unit(file));
      }
      return units;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SealedUnit unit(Path file) throws IOException {
    String text = Files.readString(file);
    String name = file.getFileName().toString();
    String[] stub = text.split(" ");
    Optional<RemoteObject> remote =
        text.startsWith(STUB)
            ? Optional.of(new RemoteObject(stub[1], Long.parseLong(stub[2])))
            : Optional.empty();
    long items = remote.isPresent() ? Long.parseLong(stub[3]) : text.lines().count() - 1;
    long start = 10 * Long.parseLong(name);
    return new SealedUnit(
        TENANT, name, items, start, start + 10, start, 100, file, areFinal, remote);
  }

  @Override
  public Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException {
    if (corrupt.contains(unit.name())) {
      throw new CorruptFileException(unit.path(), 0, "checksum mismatch");
    }
    openPacks++;
    Path summary = Files.writeString(scratch.resolve("summary"), Long.toString(unit.items()));
    ReadableFile data = ReadableFile.openGrowing(unit.path());
    return Optional.of(
        new PackedUnit() {
          @Override
          public ReadableFile data() {
            return data;
          }

          @Override
          public Path summary() {
            return summary;
          }

          @Override
          public void close() {
            openPacks--;
            data.close();
          }
        });
  }

  @Override
  public boolean evict(SealedUnit unit, RemoteObject object, Path summary) throws IOException {
    if (isBusy) {
      return false;
    }
    try (InputStream in = Files.newInputStream(summary)) {
      FORMAT.writeStub(unit.path(), object, in);
    }
    return true;
  }
}
