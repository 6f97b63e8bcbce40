/**
 * Converts documents. The document store calls these classes, because an old document can also
 * arrive in a frame: at a replay, at a restore, or from a leader that is not yet upgraded.
 *
 * <p>Starting point: {@link io.heliograph.upgrade.documents.DocumentShapes}. Any thread may call
 * it.
 */
@NullMarked
package io.heliograph.upgrade.documents;

import org.jspecify.annotations.NullMarked;
