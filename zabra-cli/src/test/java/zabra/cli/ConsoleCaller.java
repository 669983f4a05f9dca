package zabra.cli;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import zabra.client.Sockets;

/** Calls a console as its page does. A test can change every header. */
final class ConsoleCaller {
    final Map<String, String> headers = new HashMap<>();

    private final int port;
    private final Sockets sockets;

    ConsoleCaller(int port) {
        this(port, "http", Socket::new);
    }

    ConsoleCaller(int port, String scheme, Sockets sockets) {
        this.port = port;
        this.sockets = sockets;
        headers.put("Host", "localhost:" + port);
        headers.put("Origin", scheme + "://localhost:" + port);
        headers.put("Content-Type", "application/json");
    }

    /** Returns the whole answer, with its headers. */
    String send(String methodAndPath, String body) throws IOException {
        StringBuilder request = new StringBuilder(methodAndPath + " HTTP/1.1\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        request.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
        try (Socket socket = sockets.make()) {
            socket.connect(new InetSocketAddress("localhost", port));
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the JSON of the answer. Both have single quotes. */
    String call(String name, String json) throws IOException {
        return send("POST /api/" + name, json.replace('\'', '"'))
                .replaceFirst("(?s).*?\r\n\r\n", "")
                .replace('"', '\'');
    }

    String get(String path) throws IOException {
        return call("get", "{'path':'" + path + "'}");
    }

    String create(String path, String base64, String scheme, String id) throws IOException {
        return call(
                "create",
                "{'path':'%s','data':'%s','sequential':false,'acl':[{'scheme':'%s','id':'%s','perms':31}]}"
                        .formatted(path, base64, scheme, id));
    }

    String logIn(String scheme, String user, String password) throws IOException {
        String answer =
                call(
                        "login",
                        "{'scheme':'%s','user':'%s','password':'%s'}"
                                .formatted(scheme, user, password));
        if (answer.startsWith("{'token'")) {
            headers.put("Zabra-Token", answer.split("'", -1)[3]);
        }
        return answer;
    }
}
