/**
 * Sealed data whose bytes are in an object store: the units that a store offers for upload, and how
 * it reads data that is no longer on the local disk.
 *
 * <p>A store implements {@link io.heliograph.storage.remote.SealedStore} and is given {@link
 * io.heliograph.storage.remote.RemoteObjects}. For each evicted unit it keeps a <em>stub</em>: the
 * key of the object, and a summary that lets most searches skip the object. This package does not
 * depend on S3 and starts no threads.
 */
@NullMarked
package io.heliograph.storage.remote;

import org.jspecify.annotations.NullMarked;
