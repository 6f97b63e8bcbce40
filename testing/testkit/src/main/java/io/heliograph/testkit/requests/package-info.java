/** Requests over HTTP as clients of every protocol send them. */
@NullMarked
package io.heliograph.testkit.requests;

import org.jspecify.annotations.NullMarked;
