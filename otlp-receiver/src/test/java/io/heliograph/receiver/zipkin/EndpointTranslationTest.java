package io.heliograph.receiver.zipkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.prometheus.ProtobufMessage;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Endpoints must be distinguishable from tags with the same attribute keys. */
final class EndpointTranslationTest {

  private static Map<String, Object> attributes(String fields) throws IOException {
    return TranslatedSpans.json("[{'traceId':'1','id':'1','timestamp':1," + fields + "}]")
        .attributes();
  }

  @Test
  void endpointWithBothAddresses_keepsBoth() throws IOException {
    assertThat(
            attributes(
                "'localEndpoint':{'ipv4':'10.0.0.1','ipv6':'fd00::1'},"
                    + "'remoteEndpoint':{'ipv4':'10.0.0.2','ipv6':'fd00::2'}"))
        .isEqualTo(
            Map.of(
                "network.local.address", "10.0.0.1",
                "zipkin.network.local.ipv6", "fd00::1",
                "network.peer.address", "10.0.0.2",
                "zipkin.network.peer.ipv6", "fd00::2"));
  }

  @Test
  void tagWithTheKeyOfAnEndpoint_keepsIt() throws IOException {
    assertThat(
            attributes(
                "'remoteEndpoint':{'serviceName':'db','ipv4':'10.0.0.2','port':5432},"
                    + "'tags':{'peer.service':'orders','network.peer.address':'db.internal',"
                    + "'network.peer.port':'1'}"))
        .isEqualTo(
            Map.of(
                "peer.service", "orders",
                "zipkin.peer.service", "db",
                "network.peer.address", "db.internal",
                "zipkin.network.peer.address", "10.0.0.2",
                "network.peer.port", "1",
                "zipkin.network.peer.port", 5432L));
  }

  @Test
  void tagWithTheKeyOfAMissingEndpointField_isNotMistakenForIt() throws IOException {
    assertThat(
            attributes(
                "'tags':{'peer.service':'orders','network.peer.port':'1',"
                    + "'network.local.address':''}"))
        .isEqualTo(
            Map.of(
                "peer.service", "orders",
                "zipkin.peer.service", "",
                "network.peer.port", "1",
                "zipkin.network.peer.port", "",
                "network.local.address", "",
                "zipkin.network.local.address", ""));
  }

  /** Queries use these attributes as the remote service name if the caller sent none. */
  @ParameterizedTest
  @CsvSource({
    "CLIENT, server.address, true",
    "PRODUCER, db.name, true",
    "CLIENT, net.peer.name, true",
    "SERVER, server.address, false",
    "CLIENT, http.host, false"
  })
  void callerWithoutAServiceName_isMarked_ifATagSeemsToNameIt(
      String kind, String tag, boolean isMarked) throws IOException {
    Map<String, Object> attributes =
        attributes("'kind':'%s','tags':{'%s':'a'}".formatted(kind, tag));

    assertThat(attributes)
        .isEqualTo(isMarked ? Map.of(tag, "a", "zipkin.peer.service", "") : Map.of(tag, "a"));
  }

  @ParameterizedTest
  @CsvSource({
    "7f000001, 127.0.0.1",
    "20010db80000000000010000000000ff, 2001:db8::1:0:0:ff",
    "00000000000000000000000000000001, ::1",
    "00000000000000000000ffff0a000001, 10.0.0.1"
  })
  void binaryAddress_isWrittenInStandardForm(String bytes, String text) throws IOException {
    byte[] address = HexFormat.of().parseHex(bytes);
    byte[] list =
        new ProtobufMessage()
            .message(
                1,
                new ProtobufMessage()
                    .bytes(1, new byte[] {1, 1, 1, 1, 1, 1, 1, 1})
                    .bytes(3, new byte[] {1, 1, 1, 1, 1, 1, 1, 1})
                    .fixed64(6, 1)
                    .message(8, new ProtobufMessage().bytes(address.length == 4 ? 2 : 3, address)))
            .toByteArray();

    assertThat(TranslatedSpans.of(ZipkinFormat.PROTOBUF_2, list).attributes())
        .isEqualTo(Map.of("network.local.address", text));
  }
}
