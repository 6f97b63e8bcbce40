/**
 * Tokens and sessions: how they are made, kept, verified and ended. {@code
 * docs/format/credentials.md} has what is stored.
 */
@NullMarked
package io.heliograph.access.credential;

import org.jspecify.annotations.NullMarked;
