package io.heliograph.storage.search;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.remote.RemoteReadException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;

/** Warnings about data that is missing from a snapshot's results. Thread-safe. */
final class MissingParts {

  /** Limits the warnings, because an unavailable object store fails for thousands of objects. */
  private static final int UNREAD_MAX = 8;

  private final Set<Warning> reasons;

  /** The failed object reads, by message. */
  private final Map<Warning, CorruptFileException> unread = new ConcurrentHashMap<>();

  /** The corrupt local files, by path. */
  private final Map<String, CorruptFileException> corrupt = new ConcurrentHashMap<>();

  MissingParts(List<Warning> known) {
    this.reasons = new CopyOnWriteArraySet<>(known);
  }

  void addAll(List<Warning> more) {
    reasons.addAll(more);
  }

  void add(CorruptFileException failure) {
    Warning reason = Warning.of(failure);
    if (!RemoteReadException.isCauseOf(failure)) {
      corrupt.put(failure.path(), failure);
      reasons.add(reason);
    } else if (unread.size() < UNREAD_MAX) {
      unread.put(reason, failure);
      reasons.add(reason);
    } else if (!unread.containsKey(reason)) {
      reasons.add(WarningKind.UNREADABLE.warning("other objects also cannot be read"));
    }
  }

  Optional<CorruptFileException> unread() {
    return unread.values().stream().findFirst();
  }

  Optional<CorruptFileException> corruption(Path file) {
    return Optional.ofNullable(corrupt.get(file.toString()));
  }

  List<Warning> reasons() {
    return List.copyOf(reasons);
  }
}
