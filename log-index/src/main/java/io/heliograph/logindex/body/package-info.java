/**
 * Fields inside log bodies: the values at a path in JSON strings, logfmt strings and maps. Fields
 * are extracted at query time and are not stored.
 *
 * <p>Entry point: {@link io.heliograph.logindex.body.BodyFieldReader}. All objects are confined to
 * the reading thread.
 */
@NullMarked
package io.heliograph.logindex.body;

import org.jspecify.annotations.NullMarked;
