package io.heliograph.storage.search;

import io.heliograph.storage.index.PageAddress;
import java.nio.file.Path;

/**
 * The place of a page on the local disk.
 *
 * @param partition the directory of its partition
 */
public record PageLocation(Path partition, PageAddress address) {}
