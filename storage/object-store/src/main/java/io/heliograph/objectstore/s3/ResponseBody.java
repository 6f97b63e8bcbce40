package io.heliograph.objectstore.s3;

import java.io.IOException;
import java.io.InputStream;

/**
 * The body of an answer, whose reads end as {@link Requests} do. Each starts a thread, so it fills
 * all that it is asked for. Confined to its reader's thread.
 */
final class ResponseBody extends InputStream {

  private final InputStream body;
  private final Requests requests;
  private final String key;

  ResponseBody(InputStream body, Requests requests, String key) {
    this.body = body;
    this.requests = requests;
    this.key = key;
  }

  @Override
  public int read() throws IOException {
    return requests.run("read", key, 1, body::read);
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    int count = requests.run("read", key, length, () -> body.readNBytes(target, offset, length));
    return count == 0 && length > 0 ? -1 : count;
  }

  /** Does not wait for what is unread: the JDK then gives up the connection. */
  @Override
  public void close() {
    try {
      body.close();
    } catch (IOException _) {
      // The connection is closed already, and a read has said why.
    }
  }
}
