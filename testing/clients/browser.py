"""Runs a real browser, Debian's Chromium in headless mode, on a page that this process serves."""

import http.server
import json
import os
import queue
import shutil
import signal
import subprocess
import tempfile
import threading

# Sends the requests in order and reports, for each, the response that the page could read or the error.
SCRIPT = """
const results = [];
for (const {url, ...options} of REQUESTS) {
  try {
    if (url.startsWith('ws')) {
      results.push(await new Promise((done) => {
        const socket = new WebSocket(url);
        socket.onopen = () => { socket.close(); done({status: 101}); };
        socket.onerror = () => done({error: 'no WebSocket'});
      }));
      continue;
    }
    const response = await fetch(url, options);
    results.push({status: response.status, text: await response.text(), headers: Object.fromEntries(response.headers)});
  } catch (error) {
    results.push({error: String(error)});
  }
}
await fetch('/results', {method: 'POST', body: JSON.stringify(results)});
"""


class Browser:
    """`send` opens a page at this origin that sends the requests, and returns what the page could read."""

    def __init__(self):
        self._results = queue.Queue()
        self._page = b""
        browser = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self._respond(browser._page if self.path == "/" else b"")

            def do_POST(self):
                browser._results.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self._respond(b"")

            def _respond(self, body):
                self.send_response(200)
                self.send_header("Content-Type", "text/html; charset=utf-8")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.origin = f"http://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def send(self, *requests):
        script = f"const REQUESTS = {json.dumps(requests)};{SCRIPT}".replace("</", "<\\/")
        self._page = f'<!doctype html><title>trading page</title><script type="module">{script}</script>'.encode()
        profile = tempfile.mkdtemp(prefix="lockstep-browser-")
        options = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                   "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", "--remote-debugging-port=0", f"--user-data-dir={profile}",
                   # The browser can only reach this machine, not its vendor's servers.
                   "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
        # Chromium starts child processes, so it gets its own process group.
        process = subprocess.Popen([os.environ.get("CHROMIUM", "chromium"), *options, self.origin + "/"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                   start_new_session=True)
        try:
            return self._results.get(timeout=120)
        finally:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()
            shutil.rmtree(profile, ignore_errors=True)

    def close(self):
        self._server.shutdown()
        self._server.server_close()
