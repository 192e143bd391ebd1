"""The network in front of the nodes' HTTP ports. It can lose a response, and delay a cluster's traffic."""

import asyncio
import collections
import contextlib
import threading


class Wire:
    """Relays bytes on a thread of its own, and knows neither HTTP nor WebSocket."""

    def __init__(self):
        self.delays_s = collections.defaultdict(float)  # by cluster
        self.losses = 0
        self._markers = {}
        self._loop = asyncio.new_event_loop()
        self._servers = []
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()

    def _run(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()

    def open(self, cluster, port, node_port):
        self._servers.append(self._run(asyncio.start_server(lambda *client: self._relay(cluster, node_port, *client), "127.0.0.1", port)))

    def lose_response(self, marker, silence_s):
        """The first connection that carries `marker`, in either direction, delivers nothing more from the node. It ends after `silence_s`."""
        self._markers[marker.encode()] = silence_s

    def heal(self):
        self._markers.clear()
        self.delays_s.clear()

    async def _relay(self, cluster, node_port, from_client, to_client):
        is_silent = False

        async def copy(reader, writer):
            nonlocal is_silent
            with contextlib.suppress(OSError):
                while data := await reader.read(1 << 16):
                    for marker in list(self._markers):
                        if marker in data and (silence_s := self._markers.pop(marker, None)) is not None:
                            is_silent = True
                            self.losses += 1
                            self._loop.call_later(silence_s, to_client.close)
                    if writer is to_node and self.delays_s[cluster]:
                        await asyncio.sleep(self.delays_s[cluster])
                    if writer is to_node or not is_silent:
                        writer.write(data)
                        await writer.drain()
            writer.close()

        with contextlib.closing(to_client), contextlib.suppress(OSError, asyncio.CancelledError):
            from_node, to_node = await asyncio.open_connection("127.0.0.1", node_port)
            with contextlib.closing(to_node):
                await asyncio.gather(copy(from_client, to_node), copy(from_node, to_client))

    def close(self):
        async def end():
            for server in self._servers:
                server.close()
            relays = asyncio.all_tasks() - {asyncio.current_task()}
            for relay in relays:
                relay.cancel()
            await asyncio.gather(*relays, return_exceptions=True)

        self._run(end())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()
