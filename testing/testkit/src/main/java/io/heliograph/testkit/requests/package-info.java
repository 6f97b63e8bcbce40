/** HTTP requests for every ingest protocol. */
@NullMarked
package io.heliograph.testkit.requests;

import org.jspecify.annotations.NullMarked;
