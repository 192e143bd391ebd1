// A WebSocket that comes back by itself. Both of the exchange's kinds take {id, method, params} and answer with
// the same id. A quiet market sends nothing, and a page does not see pings: so this asks a question every 2 s, and
// a connection that does not answer within 3 s counts as lost.

export interface Answer {
  id: number | null;
  status?: number;
  result?: unknown;
  error?: { code: number; msg: string };
}

export class Lost extends Error {}

interface Events {
  /** The address to connect to now. Null: none is known; it is asked again soon. */
  address(): Promise<string | null>;
  opened(): void;
  closed(): void;
  message(data: Record<string, unknown>): void;
}

const QUESTION_MS = 2_000;
const PATIENCE_MS = 3_000;
const TICK_MS = 500;
const PATIENT_FAILURES = 5; // a wait of 3.2 s
const LONGEST_WAIT_MS = 5_000;

export class Link {
  isOpen = false;
  /** Of the last question: from sending it to the answer. */
  delayMs = 0;

  private socket: WebSocket | null = null;
  private readonly asked = new Map<number, { done: (answer: Answer) => void; lost: (why: Lost) => void }>();
  private lastId = 0;
  private failures = 0;
  private retry = 0;
  private readonly timer: number;
  private tickedAt = performance.now();
  private waitingSince = 0; // for the connection or the answer to the question; 0: for nothing
  private questionAt = 0;
  private attempt = 0;

  constructor(
    private readonly question: string,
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

  /** Rejects with Lost if the connection ends before the answer. */
  ask(method: string, params: unknown): Promise<Answer> {
    return new Promise((done, lost) => {
      if (!this.socket || !this.isOpen) {
        lost(new Lost());
        return;
      }
      const id = ++this.lastId;
      this.asked.set(id, { done, lost });
      this.socket.send(JSON.stringify({ id, method, params }));
    });
  }

  /** Connects again at once, to the address that counts now. */
  restart(): void {
    this.failures = 0;
    this.drop();
  }

  /** The same after some seconds: the other side does not want to be asked at once. */
  restartLater(): void {
    this.failures = PATIENT_FAILURES;
    this.drop();
  }

  end(): void {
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
      this.questionAt = performance.now();
      this.events.opened();
    };
    socket.onmessage = (event) => this.receive(JSON.parse(event.data as string));
    socket.onclose = () => this.drop();
  }

  private receive(data: Record<string, unknown>): void {
    const asked = typeof data.id === "number" ? this.asked.get(data.id) : undefined;
    if (asked) {
      this.failures = 0;
      this.asked.delete(data.id as number);
      asked.done(data as unknown as Answer);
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
    for (const { lost } of this.asked.values()) {
      lost(new Lost());
    }
    this.asked.clear();
    if (isOpen) {
      this.events.closed();
    }
    window.clearTimeout(this.retry);
    if (this.attempt >= 0) {
      this.attempt++;
      const wait = Math.min(100 * 2 ** this.failures++, LONGEST_WAIT_MS);
      this.retry = window.setTimeout(() => void this.connect(), wait * (0.5 + Math.random() / 2));
    }
  }

  private tick(): void {
    const now = performance.now();
    const slept = now - this.tickedAt > 4 * TICK_MS;
    this.tickedAt = now;
    if (slept) {
      this.check();
    } else if (this.waitingSince > 0 && now - this.waitingSince > PATIENCE_MS) {
      this.drop();
    } else if (this.isOpen && this.waitingSince === 0 && now - this.questionAt >= QUESTION_MS) {
      this.askAgain();
    }
  }

  private readonly check = (): void => {
    if (this.isOpen) {
      this.askAgain();
    } else if (this.waitingSince === 0) {
      this.restart();
    } else {
      this.waitingSince = performance.now();
    }
  };

  private askAgain(): void {
    const asked = performance.now();
    this.questionAt = asked;
    this.waitingSince = asked;
    this.ask(this.question, undefined).then(
      () => {
        this.delayMs = performance.now() - asked;
        this.waitingSince = 0;
      },
      () => undefined,
    );
  }
}
