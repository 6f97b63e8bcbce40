package io.heliograph.archive;

import io.heliograph.ingestlog.LogEntry;
import io.heliograph.storage.remote.SealedStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A store whose sealed units are archived.
 *
 * @param name the name of the store's directory
 * @param gaps supplies the store's gaps; called from any thread
 * @param localRetention the age up to which an uploaded unit also stays on the local disk
 */
public record ArchivedStore(
    String name, SealedStore units, Supplier<List<LogEntry.Gap>> gaps, Duration localRetention) {}
