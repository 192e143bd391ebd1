#!/usr/bin/env python3
"""Opens many connections and keeps them open: crowd.py PORT COUNT KIND.

KIND: silent, partial (half a request), body (a request without the last byte of its body) or
websocket (upgraded, subscribed to crowd@trade).
Prints "open N" when the server has accepted them all. Then it reads commands from standard input:
- "count" prints how many connections the server has not closed.
- "read" waits for one text message on each WebSocket and prints how many received one.
- The program exits at end of input."""

import contextlib
import resource
import select
import socket
import sys

# The crowd never gets further ahead of the server than this. Otherwise it would fill the kernel's accept queue on a slow machine,
# and another client's wait would measure that machine and TCP's retransmissions, not the server's fairness.
WAVE = 250
PING, TEXT = b"\x89", b"\x81"  # the first byte of a frame
SENT = {
    "silent": b"",
    "partial": b"GET /healthz HTTP/1.1\r\nHost: x\r\nX-Long: " + b"x" * 500,
    "body": b"POST /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: 60000\r\n\r\n" + b"x" * 30000,
    "websocket": (b"GET /ws/crowd@trade HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\n"
                  b"Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                  b"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"),
}


def connect(port, kind):
    connection = socket.create_connection(("127.0.0.1", port), timeout=20)
    try:
        connection.sendall(SENT[kind])
        if kind == "websocket":
            head = connection.recv(4096)
            if not head.startswith(b"HTTP/1.1 101 ") or not head.endswith(b"\r\n\r\n"):
                raise OSError(f"no WebSocket: {head!r}")
    except ConnectionError:
        pass  # the server has already closed the connection; "count" reports that
    return connection


def await_accepted(port):
    """The server accepts connections in order, so it has accepted all earlier ones when it closes this one."""
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection, contextlib.suppress(ConnectionError):
        connection.sendall(b"GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
        while connection.recv(4096):
            pass


def connect_all(port, count, kind):
    connections = []
    while len(connections) < count:
        connections += [connect(port, kind) for _ in range(min(WAVE, count - len(connections)))]
        await_accepted(port)
    return connections


def still_open(connections):
    count = 0
    for connection in connections:
        connection.setblocking(False)
        try:
            while connection.recv(65536):
                pass
        except BlockingIOError:
            count += 1
        except ConnectionError:
            pass
    return count


def read_one(connections):
    poll = select.poll()
    by_fd = {connection.fileno(): connection for connection in connections}
    for fd in by_fd:
        poll.register(fd, select.POLLIN)
    got = 0
    while by_fd:
        ready = poll.poll(20000)
        if not ready:
            break
        for fd, _ in ready:
            data = by_fd[fd].recv(4096)
            is_open = data != b""
            # On a slow machine the first connections are old enough to get pings before the text.
            while data[:1] == PING:
                data = data[2 + data[1]:]
            if data or not is_open:
                del by_fd[fd]
                poll.unregister(fd)
                got += 1 if data[:1] == TEXT else 0
    return got


def main():
    port, count, kind = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    connections = connect_all(port, count, kind)
    print("open", len(connections), flush=True)
    for line in sys.stdin:
        print(still_open(connections) if line.strip() == "count" else read_one(connections), flush=True)


if __name__ == "__main__":
    main()
