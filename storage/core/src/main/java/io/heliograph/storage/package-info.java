/**
 * Code shared by all stores: retention settings and tenant directories, and, in the subpackages,
 * pages, the index, partitions and the storage engine.
 *
 * <p>Starting points: the packages in data flow order: {@code page}, {@code attribute}, {@code
 * index}, {@code origin}, {@code partition}, {@code engine}; for reading {@code filter}, {@code
 * view}, {@code search}, {@code paging} and {@code budget}.
 */
@NullMarked
package io.heliograph.storage;

import org.jspecify.annotations.NullMarked;
