/**
 * Access to an S3 bucket, through the AWS SDK on the JDK's {@code HttpURLConnection}. No other
 * package depends on the SDK.
 *
 * <p>Start with {@link io.heliograph.objectstore.s3.S3ObjectStore}. Each request runs on a virtual
 * thread of its own, for which the caller waits.
 */
@NullMarked
package io.heliograph.objectstore.s3;

import org.jspecify.annotations.NullMarked;
