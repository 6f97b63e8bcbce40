/**
 * Creates, stores, verifies and revokes tokens and sessions. {@code docs/format/credentials.md}
 * describes the stored format.
 */
@NullMarked
package io.heliograph.access.credential;

import org.jspecify.annotations.NullMarked;
