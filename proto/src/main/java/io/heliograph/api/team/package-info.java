/** The definitions about teams that access control and the query service share. Thread-safe. */
@NullMarked
package io.heliograph.api.team;

import org.jspecify.annotations.NullMarked;
