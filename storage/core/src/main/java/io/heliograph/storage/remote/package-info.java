/**
 * Sealed data whose bytes are in an object store: the units that a store offers for upload, and how
 * it reads data that is no longer on the local disk.
 *
 * <p>A store implements {@link io.heliograph.storage.remote.SealedStore} and is given {@link
 * io.heliograph.storage.remote.RemoteObjects}. In the place of a unit that was evicted it keeps a
 * <em>stub</em>: the key of the object, and a summary from which most searches can tell that they
 * need none of its bytes. Nothing here knows S3, and nothing has a thread.
 */
@NullMarked
package io.heliograph.storage.remote;

import org.jspecify.annotations.NullMarked;
