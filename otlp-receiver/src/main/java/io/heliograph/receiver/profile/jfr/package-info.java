/**
 * A bounded reader of Java Flight Recorder files, in memory. It knows the container, but no event:
 * the layout of each type comes from the file's own metadata. Start at {@link
 * io.heliograph.receiver.profile.jfr.JfrChunk}.
 *
 * <p>A chunk and its objects are confined to one thread.
 */
@NullMarked
package io.heliograph.receiver.profile.jfr;

import org.jspecify.annotations.NullMarked;
