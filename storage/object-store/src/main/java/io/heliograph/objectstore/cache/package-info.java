/**
 * A local disk cache for object reads.
 *
 * <p>Start with {@link io.heliograph.objectstore.cache.BlockCache}. Objects are read in whole
 * blocks. An <em>extent</em> is the blocks of one request, and one file. A <em>scan</em> is a
 * series of reads that move through an object, and controls read-ahead. Each request runs on its
 * own virtual thread, so that interrupting one reader does not cancel a request that others wait
 * for.
 */
@NullMarked
package io.heliograph.objectstore.cache;

import org.jspecify.annotations.NullMarked;
