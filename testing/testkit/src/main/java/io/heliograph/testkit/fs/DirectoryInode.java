package io.heliograph.testkit.fs;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A directory's cached entries, its durable entries, and the unsynced changes between them. Guarded
 * by the disk's lock.
 */
final class DirectoryInode extends Inode {

  private final TreeMap<String, Inode> entries = new TreeMap<>();
  private final TreeMap<String, Inode> durableEntries = new TreeMap<>();
  private final List<Change> unsynced = new ArrayList<>();

  /**
   * The addition or removal of an entry.
   *
   * @param operation the operation's number; its changes survive a crash together or not at all
   * @param inode the entry's new inode; null if the entry is removed
   */
  private record Change(long operation, String name, @Nullable Inode inode) {

    void applyTo(NavigableMap<String, Inode> names) {
      if (inode == null) {
        names.remove(name);
      } else {
        names.put(name, inode);
      }
    }
  }

  @Override
  int size() {
    return 0;
  }

  NavigableMap<String, Inode> entries() {
    return entries;
  }

  void bind(long operation, String name, Inode inode) {
    change(new Change(operation, name, inode));
  }

  void unbind(long operation, String name) {
    change(new Change(operation, name, null));
  }

  private void change(Change change) {
    change.applyTo(entries);
    unsynced.add(change);
  }

  /** Makes the changes of the chosen operations durable, in their order. */
  void commit(Predicate<Long> isChosen) {
    unsynced.removeIf(change -> {
      boolean chosen = isChosen.test(change.operation);
      if (chosen) {
        change.applyTo(durableEntries);
      }
      return chosen;
    });
  }

  List<Long> unsyncedOperations() {
    return unsynced.stream().map(Change::operation).toList();
  }

  /** Returns the entries on disk if only the chosen unsynced changes were written. */
  NavigableMap<String, Inode> survivingEntries(Predicate<Long> isChosen) {
    TreeMap<String, Inode> names = new TreeMap<>(durableEntries);
    unsynced.stream()
        .filter(change -> isChosen.test(change.operation))
        .forEach(change -> change.applyTo(names));
    return names;
  }

  /** Every inode that some state of this directory refers to. */
  List<Inode> references() {
    List<Inode> references = new ArrayList<>(entries.values());
    references.addAll(durableEntries.values());
    for (Change change : unsynced) {
      if (change.inode != null) {
        references.add(change.inode);
      }
    }
    return references;
  }

  /** Copies another directory's state into this empty one, replacing inodes with their copies. */
  void copyFrom(DirectoryInode original, InodeCopies copies) {
    original.entries.forEach((name, inode) -> entries.put(name, copies.of(inode)));
    original.durableEntries.forEach((name, inode) -> durableEntries.put(name, copies.of(inode)));
    for (Change change : original.unsynced) {
      Inode inode = change.inode == null ? null : copies.of(change.inode);
      unsynced.add(new Change(change.operation, change.name, inode));
    }
  }

  /** Adds an entry that is already durable. */
  void restore(String name, Inode inode) {
    entries.put(name, inode);
    durableEntries.put(name, inode);
  }

  /** Maps inodes to their copies. */
  interface InodeCopies {
    Inode of(Inode original);
  }
}
