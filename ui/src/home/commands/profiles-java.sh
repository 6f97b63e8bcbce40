mkdir -p hello-java && cd hello-java
copy() { mvn -q dependency:copy -Dartifact="$1" -DoutputDirectory=. -Dmdep.stripVersion; }
copy io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0
copy io.pyroscope:agent:2.9.2
copy io.pyroscope:otel:1.0.2
cat > Hello.java <<'END'
import com.sun.net.httpserver.HttpServer;
import java.net.*;

class Hello {
    static double work() {
        double sum = 0;
        for (int i = 0; i < 20_000_000; i++) sum += Math.sqrt(i);
        return sum;
    }

    public static void main(String[] args) throws Exception {
        var server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/hello", exchange -> {
            exchange.sendResponseHeaders(work() > 0 ? 204 : 500, -1);
            exchange.close();
        });
        server.start();
        var url = URI.create("http://localhost:" + server.getAddress().getPort() + "/hello").toURL();
        while (true) url.openStream().close();
    }
}
END
javac Hello.java

export OTEL_SERVICE_NAME=hello-java
export OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318
export OTEL_EXPORTER_OTLP_HEADERS="Authorization=Bearer%20$HELIOGRAPH_TOKEN" # if token
export OTEL_JAVAAGENT_EXTENSIONS=otel.jar
export PYROSCOPE_APPLICATION_NAME="$OTEL_SERVICE_NAME"
export PYROSCOPE_LABELS="$OTEL_RESOURCE_ATTRIBUTES"
export PYROSCOPE_SERVER_ADDRESS="$OTEL_EXPORTER_OTLP_ENDPOINT"
export PYROSCOPE_AUTH_TOKEN="$HELIOGRAPH_TOKEN" # if token
export PYROSCOPE_FORMAT=jfr
keytool -importcert -noprompt -file "$HELIOGRAPH_CA_FILE" -keystore ca.p12 -storepass changeit # if tls
export JAVA_TOOL_OPTIONS="-Djavax.net.ssl.trustStore=ca.p12 -Djavax.net.ssl.trustStorePassword=changeit" # if tls

java -javaagent:agent.jar -javaagent:opentelemetry-javaagent.jar Hello
