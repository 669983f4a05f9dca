"""TLS for a crowd: the server's key is RSA-2048, and the clients' key is P-256."""

import ssl
import subprocess
from pathlib import Path

P256 = "-newkey ec -pkeyopt ec_paramgen_curve:P-256"


def make_certificates(directory: Path) -> None:
    def request(name: str, words: str) -> None:
        command = f"openssl req -x509 -nodes -subj /CN={name} -keyout {name}.key -out {name}.crt {words}"
        subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)
        both = "".join((directory / f"{name}.{ending}").read_text() for ending in ("key", "crt"))
        (directory / f"{name}.pem").write_text(both)

    signed = "-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1"
    request("ca", "-newkey rsa:2048")
    # ZooKeeper goes by the ending of a file.
    (directory / "trust.pem").write_text((directory / "ca.crt").read_text())
    request("server", f"-newkey rsa:2048 {signed}")
    request("client", f"{P256} {signed}")


def server_lines(directory: Path, port: int) -> list[str]:
    return [
        f"secureClientPort={port}",
        "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
        f"ssl.keyStore.location={directory / 'server.pem'}",
        f"ssl.trustStore.location={directory / 'trust.pem'}",
    ]


def client_context(directory: Path) -> ssl.SSLContext:
    """The clients do not verify the server, so that they need little of their core."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(directory / "client.pem")
    return context
