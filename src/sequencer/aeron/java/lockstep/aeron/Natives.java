package lockstep.aeron;

/** Functions that C++ provides to Java; aeron_natives.cc implements them. */
final class Natives {
  private Natives() {}

  /**
   * Thread of media driver and archive: sleeps until a socket is readable or another thread wakes
   * it.
   */
  static native void waitForIo();

  /** Media driver's thread: a socket is being opened or closed. */
  static native void onSocketsChange();

  /**
   * Media driver's thread: the local ports of the readable sockets, up to four, 16 bits each. -1:
   * there are more, or they are unknown.
   */
  static native long readablePorts();

  /**
   * Service's thread: sleeps until there is an entry to apply or a query, or until another thread
   * wakes it.
   */
  static native void waitForCommits();

  /** Service's thread: called once when it starts. */
  static native void onServiceThread();

  /** Thread of media driver and archive: called once when it starts. */
  static native void onIoThread();

  /** The service certainly has work. Any thread. */
  static native void wakeService();

  /** The consensus module may have work. Any thread. */
  static native void wakeConsensus();

  /** At the start: returns when this node may take part, or when it never will (see Node). */
  static native int awaitAdmission();

  /**
   * Service's thread: loads the snapshot at the position after which the log begins. False: it
   * could not be loaded.
   */
  static native boolean loadSnapshot(long position);

  /** At the start: whether there is a good file with the state at this position. */
  static native boolean hasSnapshot(long position);

  /**
   * Service's thread: applies one committed entry. Its memory is off-heap and valid only during the
   * call.
   */
  static native void onEntry(long address, int length, long position, long timestampNs);

  /** Service's thread: a term begins in the log. */
  static native void onTerm(long term, long position, int leader);

  /** Service's thread: according to the log, this node's session was closed. */
  static native void onIngressClosed(long position);

  /** Service's thread, between entries: answers queries and returns their number. */
  static native int backgroundWork();

  /** Service's thread: starts a snapshot of the state at this position. False: none was started. */
  static native boolean takeSnapshot(long position);

  /** Any thread: reports an error. A fatal one ends the process. */
  static native void report(String text, boolean isFatal);
}
