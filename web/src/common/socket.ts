// A WebSocket that reconnects automatically. Both the WebSocket API and the market streams accept {id, method, params}
// and respond with the same id. A quiet market sends nothing and a page cannot see pings, so the socket sends a
// heartbeat request every 2 s and drops a connection that does not respond within 3 s.

export interface ApiResponse {
  id: number | null;
  status?: number;
  result?: unknown;
  error?: { code: number; msg: string };
}

export class ConnectionLost extends Error {}

interface Events {
  /** Returns the address to connect to, or null if none is known yet; the socket then retries soon. */
  address(): Promise<string | null>;
  opened(): void;
  closed(): void;
  message(data: Record<string, unknown>): void;
}

const HEARTBEAT_MS = 2_000;
const TIMEOUT_MS = 3_000;
const TICK_MS = 500;
const SLOW_RESTART_FAILURES = 5; // a backoff of 3.2 s
const MAX_BACKOFF_MS = 5_000;

export class ReconnectingSocket {
  isOpen = false;
  /** The round-trip time of the last heartbeat. */
  latencyMs = 0;

  private socket: WebSocket | null = null;
  private readonly pending = new Map<
    number,
    { resolve: (response: ApiResponse) => void; reject: (error: ConnectionLost) => void }
  >();
  private lastId = 0;
  private failures = 0;
  private retry = 0;
  private readonly timer: number;
  private tickedAt = performance.now();
  private waitingSince = 0; // for the connection or a heartbeat response; 0 when idle
  private heartbeatAt = 0;
  private attempt = 0;

  constructor(
    private readonly heartbeatMethod: string,
    private readonly events: Events,
  ) {
    this.timer = window.setInterval(() => this.tick(), TICK_MS);
    for (const [target, name] of [
      [document, "visibilitychange"],
      [window, "online"],
      [window, "pageshow"],
    ] as const) {
      target.addEventListener(name, this.check);
    }
    void this.connect();
  }

  /** Rejects with ConnectionLost if the connection closes before the response arrives. */
  request(method: string, params: unknown): Promise<ApiResponse> {
    return new Promise((resolve, reject) => {
      if (!this.socket || !this.isOpen) {
        reject(new ConnectionLost());
        return;
      }
      const id = ++this.lastId;
      this.pending.set(id, { resolve, reject });
      this.socket.send(JSON.stringify({ id, method, params }));
    });
  }

  /** Reconnects immediately, to the current address. */
  restart(): void {
    this.failures = 0;
    this.drop();
  }

  /** Reconnects after a few seconds, for a server that needs the client to back off. */
  restartLater(): void {
    this.failures = SLOW_RESTART_FAILURES;
    this.drop();
  }

  close(): void {
    window.clearInterval(this.timer);
    document.removeEventListener("visibilitychange", this.check);
    window.removeEventListener("online", this.check);
    window.removeEventListener("pageshow", this.check);
    this.attempt = -1;
    this.drop();
  }

  private async connect(): Promise<void> {
    const attempt = ++this.attempt;
    this.waitingSince = performance.now();
    const address = await this.events.address().catch(() => null);
    if (attempt !== this.attempt) {
      return;
    }
    if (!address) {
      this.drop();
      return;
    }
    const socket = new WebSocket(address);
    this.socket = socket;
    socket.onopen = () => {
      this.isOpen = true;
      this.waitingSince = 0;
      this.heartbeatAt = performance.now();
      this.events.opened();
    };
    socket.onmessage = (event) => this.receive(JSON.parse(event.data as string));
    socket.onclose = () => this.drop();
  }

  private receive(data: Record<string, unknown>): void {
    const pending = typeof data.id === "number" ? this.pending.get(data.id) : undefined;
    if (pending) {
      this.failures = 0;
      this.pending.delete(data.id as number);
      pending.resolve(data as unknown as ApiResponse);
    } else {
      this.events.message(data);
    }
  }

  private drop(): void {
    const { socket, isOpen } = this;
    this.socket = null;
    this.isOpen = false;
    this.waitingSince = 0;
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    }
    for (const { reject } of this.pending.values()) {
      reject(new ConnectionLost());
    }
    this.pending.clear();
    if (isOpen) {
      this.events.closed();
    }
    window.clearTimeout(this.retry);
    if (this.attempt >= 0) {
      this.attempt++;
      const backoff = Math.min(100 * 2 ** this.failures++, MAX_BACKOFF_MS);
      this.retry = window.setTimeout(() => void this.connect(), backoff * (0.5 + Math.random() / 2));
    }
  }

  private tick(): void {
    const now = performance.now();
    const slept = now - this.tickedAt > 4 * TICK_MS;
    this.tickedAt = now;
    if (slept) {
      this.check();
    } else if (this.waitingSince > 0 && now - this.waitingSince > TIMEOUT_MS) {
      this.drop();
    } else if (this.isOpen && this.waitingSince === 0 && now - this.heartbeatAt >= HEARTBEAT_MS) {
      this.sendHeartbeat();
    }
  }

  private readonly check = (): void => {
    if (this.isOpen) {
      this.sendHeartbeat();
    } else if (this.waitingSince === 0) {
      this.restart();
    } else {
      this.waitingSince = performance.now();
    }
  };

  private sendHeartbeat(): void {
    const sentAt = performance.now();
    this.heartbeatAt = sentAt;
    this.waitingSince = sentAt;
    this.request(this.heartbeatMethod, undefined).then(
      () => {
        this.latencyMs = performance.now() - sentAt;
        this.waitingSince = 0;
      },
      () => undefined,
    );
  }
}
