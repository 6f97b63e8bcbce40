/**
 * A cache on the local disk of what is read from objects.
 *
 * <p>Start with {@link io.heliograph.objectstore.cache.BlockCache}. Objects are read in whole
 * blocks. An <em>extent</em> is the blocks of one request, and one file. A <em>scan</em> is reads
 * that move through an object, and decides what is read ahead. Each request has a virtual thread,
 * so that no reader's interrupt ends what others wait for.
 */
@NullMarked
package io.heliograph.objectstore.cache;

import org.jspecify.annotations.NullMarked;
