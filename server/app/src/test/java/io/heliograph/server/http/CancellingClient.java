package io.heliograph.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** Starts and cancels HTTP/2 requests on one connection, in frames as RFC 9113 defines them. */
final class CancellingClient {

  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GOAWAY = 7;
  private static final int END_HEADERS = 4;

  /** GET http://a/ in HPACK. */
  private static final byte[] REQUEST = {(byte) 0x82, (byte) 0x86, (byte) 0x84, 1, 1, 'a'};

  private static final byte[] CANCEL = {0, 0, 0, 8};

  private CancellingClient() {}

  /** Returns whether the server still responds on the connection after these cancellations. */
  static boolean staysConnected(int port, int cancellations) throws IOException {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
      write(out, SETTINGS, 0, 0, new byte[0]);
      for (int i = 0; i < cancellations; i++) {
        write(out, HEADERS, END_HEADERS, 2 * i + 1, REQUEST);
        write(out, RST_STREAM, 0, 2 * i + 1, CANCEL);
      }
      write(out, PING, 0, 0, new byte[8]);
      out.flush();
      var in = new DataInputStream(socket.getInputStream());
      int type;
      do {
        int lengthAndType = in.readInt();
        type = lengthAndType & 0xff;
        in.skipNBytes(5 + (lengthAndType >>> 8));
      } while (type != PING && type != GOAWAY);
      return type == PING;
    }
  }

  private static void write(DataOutputStream out, int type, int flags, int stream, byte[] payload)
      throws IOException {
    out.writeInt(payload.length << 8 | type);
    out.writeByte(flags);
    out.writeInt(stream);
    out.write(payload);
  }
}
