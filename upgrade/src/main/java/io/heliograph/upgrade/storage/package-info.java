/**
 * Converts the files that the stores share: inventories, the ingest log, store manifests and
 * partitions. The classes are stateless.
 */
@NullMarked
package io.heliograph.upgrade.storage;

import org.jspecify.annotations.NullMarked;
