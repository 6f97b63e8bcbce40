/**
 * Profiles as the ingest log stores them, whichever protocol they came in. A request is a list of
 * {@link io.heliograph.base.profile.Profile}s. {@link io.heliograph.base.profile.RequestEncoder}
 * writes the format of {@code docs/format/profile-request.md}, and {@link
 * io.heliograph.base.profile.RequestDecoder} reads it.
 *
 * <p>All values are immutable.
 */
@NullMarked
package io.heliograph.base.profile;

import org.jspecify.annotations.NullMarked;
