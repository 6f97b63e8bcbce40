package io.heliograph.archive;

import io.heliograph.ingestlog.LogEntry;
import io.heliograph.storage.remote.SealedStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A store whose sealed units are archived.
 *
 * @param name of its directory
 * @param gaps the frames that it lacks; asked by any thread
 * @param localRetention how long a unit that is uploaded stays on the local disk too
 */
public record ArchivedStore(
    String name, SealedStore units, Supplier<List<LogEntry.Gap>> gaps, Duration localRetention) {}
