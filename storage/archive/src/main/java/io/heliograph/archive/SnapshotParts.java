package io.heliograph.archive;

import com.google.common.base.Joiner;
import com.google.common.collect.Sets;
import io.heliograph.archive.layout.JoinedContent;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A snapshot, divided into the units that are already archived and the remaining files.
 *
 * @param list the snapshot's entries, with one entry in place of each archived unit's files
 * @param content the remaining files
 * @param held objects of units that were added or removed while the snapshot was taken; its files
 *     may include their stubs
 */
record SnapshotParts(
    SnapshotList list, Map<String, RemoteObject> units, JoinedContent content, Set<String> held) {

  /**
   * Divides a snapshot. A unit that existed both before and after it is in the snapshot unchanged.
   */
  static SnapshotParts of(
      ArchiveContext context,
      UnitCatalog catalog,
      SnapshotList snapshot,
      List<LocalUnit> before,
      List<LocalUnit> after) {
    Path root = context.server().root();
    Map<String, String> earlier = new HashMap<>();
    before.forEach(local -> earlier.put(name(root, local), local.commitKey()));
    Set<String> present = new HashSet<>(snapshot.directories());
    snapshot.files().forEach(file -> present.add(file.name()));
    Map<String, RemoteObject> units = new TreeMap<>();
    for (LocalUnit local : after) {
      String name = name(root, local);
      if (local.commitKey().equals(earlier.get(name)) && present.contains(name)) {
        catalog.object(local).ifPresent(object -> units.put(name, object));
      }
    }
    Set<String> held = new HashSet<>(Sets.union(catalog.keys(before), catalog.keys(after)));
    units.values().forEach(object -> held.remove(object.key()));
    return divide(context.server().snapshots(), snapshot, units, held);
  }

  private static String name(Path root, LocalUnit local) {
    return Joiner.on('/')
        .join(root.toAbsolutePath().relativize(local.unit().path().toAbsolutePath()));
  }

  private static SnapshotParts divide(
      Snapshots snapshots,
      SnapshotList snapshot,
      Map<String, RemoteObject> units,
      Set<String> held) {
    List<SnapshotList.Entry> files = new ArrayList<>();
    List<JoinedContent.Part> parts = new ArrayList<>();
    for (int number = 0; number < snapshot.files().size(); number++) {
      SnapshotList.Entry file = snapshot.files().get(number);
      if (!isIn(file.name(), units.keySet())) {
        files.add(file);
        parts.add(new JoinedContent.Part(file.lengthBytes(), reader(snapshots, snapshot, number)));
      }
    }
    units.keySet().forEach(name -> files.add(new SnapshotList.Entry(name, 0)));
    List<String> directories =
        snapshot.directories().stream().filter(name -> !isIn(name, units.keySet())).toList();
    return new SnapshotParts(
        new SnapshotList(snapshot.id(), snapshot.offsets(), directories, files),
        units,
        new JoinedContent(parts),
        held);
  }

  private static boolean isIn(String name, Set<String> units) {
    for (int end = name.length(); end > 0; end = name.lastIndexOf('/', end - 1)) {
      if (units.contains(name.substring(0, end))) {
        return true;
      }
    }
    return false;
  }

  private static JoinedContent.Reader reader(Snapshots snapshots, SnapshotList snapshot, int file) {
    return (position, length) ->
        snapshots
            .read(snapshot.id(), file, position, length)
            .orElseThrow(() -> new IOException("snapshot has expired: " + snapshot.id()));
  }
}
